package dev.trimaran.io.disk;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.Platform;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.io.loop.ReadPool;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An open file. Only the thread of the file's I/O queue performs writes. Reads use a separate
 * channel, because Java closes a channel when a thread is interrupted while reading from it. With a
 * shared channel, such an interrupt would make all later writes fail.
 */
final class OpenFile implements DiskFile {

  /**
   * A buffer of zeros, used to preallocate space. The buffer is deliberately small. Linux may cache
   * the data of a large write as a single large page, and later small writes and syncs within that
   * page are slow.
   */
  private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(8 << 10).asReadOnlyBuffer();

  private static final int CHUNK_BYTES = 256 << 10;

  private final String path;
  private final Path file;
  private final IoQueueThread queue;
  private final FileChannel writer;
  private final Consumer<OpenFile> onClosed;
  private final Object readerLock = new Object();
  private @Nullable FileChannel reader;
  private volatile boolean closed;

  /**
   * The first failure, after which the file rejects operations. Accessed only by the queue's
   * thread.
   */
  private @Nullable IOException failure;

  OpenFile(
      String path,
      Path file,
      IoQueueThread queue,
      FileChannel writer,
      Consumer<OpenFile> onClosed) {
    this.path = path;
    this.file = file;
    this.queue = queue;
    this.writer = writer;
    this.onClosed = onClosed;
  }

  @Override
  public String path() {
    return path;
  }

  @Override
  public long size() throws IOException {
    return reader().size();
  }

  @Override
  public int read(long position, ByteBuffer into) throws IOException {
    return ReadPool.call(() -> readFully(position, into));
  }

  /** The mapping is never accessed, because an I/O error there could crash the process. */
  @Override
  public boolean isCached(long position, int length) {
    if (Platform.isWindows()) {
      return false; // Windows does not tell, and cannot truncate a mapped file.
    }
    try (Arena arena = Arena.ofConfined()) {
      FileChannel channel = reader();
      long existing = Math.min(length, channel.size() - position);
      return existing > 0 && channel.map(MapMode.READ_ONLY, position, existing, arena).isLoaded();
    } catch (IOException _) {
      return false; // The read reports the error.
    }
  }

  private int readFully(long position, ByteBuffer into) throws IOException {
    FileChannel channel = reader();
    int total = 0;
    while (into.hasRemaining()) {
      // The JDK reads through a direct buffer of the same size, which each thread keeps.
      int length = Math.min(into.remaining(), CHUNK_BYTES);
      int count = channel.read(into.slice(into.position(), length), position + total);
      if (count < 0) {
        break;
      }
      into.position(into.position() + count);
      total += count;
    }
    return total;
  }

  @Override
  public void write(long position, ByteBuffer data, Completion completion) {
    Checks.argument(position >= 0, "position must not be negative");
    submit(new Operation.Write(this, position, data, completion));
  }

  @Override
  public void writeZeros(long position, int length, Completion completion) {
    Checks.argument(position >= 0, "position must not be negative");
    submit(new Operation.Zeros(this, position, length, completion));
  }

  @Override
  public void writeAgain(long position, long length, Completion completion) {
    Checks.argument(position >= 0, "position must not be negative");
    try {
      submit(new Operation.WriteAgain(this, reader(), position, length, completion));
    } catch (IOException e) {
      completion.done(e);
    }
  }

  @Override
  public void sync(Completion completion) {
    submit(new Operation.Sync(this, completion));
  }

  @Override
  public void truncate(long size, Completion completion) {
    Checks.argument(size >= 0, "size must not be negative");
    submit(new Operation.Truncate(this, size, completion));
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      queue.submit(new Operation.Close(this, failed -> {}));
    }
  }

  /** Closes a file that was still open when the disk closed. The queue has already stopped. */
  void closeWithDisk() {
    closed = true;
    var _ = closeChannels(); // errors are harmless: acknowledged data is already synced
  }

  private void submit(Operation operation) {
    if (closed) {
      operation.completion().done(new IOException("the file is closed: " + path));
    } else {
      queue.submit(operation);
    }
  }

  private FileChannel reader() throws IOException {
    synchronized (readerLock) {
      if (closed) {
        throw new IOException("the file is closed: " + path);
      }
      if (reader == null || !reader.isOpen()) {
        reader = FileChannel.open(file, StandardOpenOption.READ);
      }
      return reader;
    }
  }

  // Only the thread of the queue calls the following methods.

  /**
   * Returns the error with which to reject further operations, or null if no operation has failed.
   */
  @Nullable IOException earlierFailure() {
    return switch (failure) {
      case null -> null;
      case DiskFullException full -> new DiskFullException(path, full);
      case IOException fault ->
          new IOException("an earlier operation on this file failed: " + path, fault);
    };
  }

  @Nullable IOException recordFailure(@Nullable IOException outcome) {
    if (outcome != null) {
      failure = outcome;
    }
    return outcome;
  }

  int write(ByteBuffer data, long position) throws IOException {
    try {
      return writer.write(data, position);
    } catch (IOException e) {
      throw DiskFullCheck.classify(e, path, file, data.remaining());
    }
  }

  void writeZeros(long position, int length) throws IOException {
    int done = 0;
    while (done < length) {
      ByteBuffer zeros = ZEROS.slice(0, Math.min(length - done, ZEROS.capacity()));
      done += write(zeros, position + done);
    }
  }

  void writeAgain(FileChannel from, long position, long length) throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, length));
    long end = position + length;
    long at = position;
    while (at < end) {
      chunk.clear().limit((int) Math.min(chunk.capacity(), end - at));
      if (from.read(chunk, at) < 0) {
        throw new EOFException("the file was truncated unexpectedly: " + path);
      }
      chunk.flip();
      while (chunk.hasRemaining()) {
        at += write(chunk, at);
      }
    }
  }

  void fsync() throws IOException {
    writer.force(false);
  }

  void truncate(long size) throws IOException {
    long currentSize = writer.size();
    if (size < currentSize) {
      writer.truncate(size);
    } else if (size > currentSize) {
      writer.write(ByteBuffer.allocate(1), size - 1);
    }
  }

  @Nullable IOException closeChannels() {
    onClosed.accept(this);
    try {
      writer.close();
      synchronized (readerLock) {
        if (reader != null) {
          reader.close();
        }
      }
      return null;
    } catch (IOException e) {
      return e;
    }
  }
}
