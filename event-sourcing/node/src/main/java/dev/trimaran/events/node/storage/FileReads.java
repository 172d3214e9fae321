package dev.trimaran.events.node.storage;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.DiskFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;

/** Reads from files that several threads share. */
public final class FileReads {

  /**
   * The maximum number of attempts per read. A read can fail spuriously, because all threads share
   * one file channel and interrupting any of those threads closes the channel.
   */
  private static final int MAX_ATTEMPTS = 5;

  private FileReads() {}

  /**
   * Reads a range of a file.
   *
   * @throws DecodeException if the file is too short
   */
  public static ByteBuffer read(DiskFile file, long offset, int bytes)
      throws IOException, DecodeException {
    for (int attempt = 1; ; attempt++) {
      try {
        ByteBuffer into = ByteBuffer.allocate(bytes);
        file.read(offset, into);
        if (into.hasRemaining()) {
          throw new DecodeException("the file ends " + into.remaining() + " bytes early", 0);
        }
        return into.flip();
      } catch (ClosedChannelException e) {
        if (Thread.currentThread().isInterrupted()) {
          InterruptedIOException interrupted =
              new InterruptedIOException("reading was interrupted");
          interrupted.initCause(e);
          throw interrupted;
        }
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
