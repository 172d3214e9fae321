package dev.trimaran.base.port;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file on a {@link Disk}. */
public interface DiskFile {

  /** Returns the path with which the file was opened. */
  String path();

  /** Returns the current length in bytes. This method blocks briefly. */
  long size() throws IOException;

  /**
   * Reads from {@code position} until {@code into} is full or the file ends. This method blocks.
   *
   * @return the number of bytes read, which is 0 at or beyond the end of the file
   */
  int read(long position, ByteBuffer into) throws IOException;

  /**
   * Returns whether a {@link #read} of this range would find all of it in the operating system's
   * cache, and so would not wait for the disk. Returns false if that is unknown.
   */
  default boolean isCached(long position, int length) {
    return false;
  }

  /**
   * Writes {@code data} at {@code position}, extending the file if necessary. The caller must not
   * touch the buffer until the operation completes. The data is not durable until a later {@link
   * #sync} completes. The operation fails with a {@link DiskFullException} if the disk is full.
   */
  void write(long position, ByteBuffer data, Completion completion);

  /**
   * Writes {@code length} zeros at {@code position} to preallocate space. An implementation may
   * write the zeros in a way that makes later small writes and syncs faster.
   */
  default void writeZeros(long position, int length, Completion completion) {
    write(position, ByteBuffer.allocate(length), completion);
  }

  /**
   * Rewrites existing bytes in place, so that the next sync writes them to disk. This is needed
   * after a failed sync, because the operating system may have marked the unwritten pages as clean.
   * A later sync would then report success without storing them.
   */
  default void writeAgain(long position, long length, Completion completion) {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(length));
    try {
      read(position, bytes);
    } catch (IOException e) {
      completion.done(e);
      return;
    }
    write(position, bytes.flip(), completion);
  }

  /** Makes all previously submitted writes durable. A failed sync is never retried. */
  void sync(Completion completion);

  /** Truncates the file to {@code size} bytes. */
  void truncate(long size, Completion completion);

  /** Closes the file after all submitted operations have completed. */
  void close();
}
