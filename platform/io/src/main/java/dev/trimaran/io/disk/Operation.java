package dev.trimaran.io.disk;

import dev.trimaran.base.port.Completion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** An operation in an I/O queue. */
sealed interface Operation {

  Completion completion();

  /** An operation on one open file. */
  sealed interface OfFile extends Operation {
    OpenFile file();
  }

  record Write(OpenFile file, long position, ByteBuffer data, Completion completion)
      implements OfFile {}

  record Zeros(OpenFile file, long position, int length, Completion completion) implements OfFile {}

  record WriteAgain(
      OpenFile file, FileChannel from, long position, long length, Completion completion)
      implements OfFile {}

  record Sync(OpenFile file, Completion completion) implements OfFile {}

  record Truncate(OpenFile file, long size, Completion completion) implements OfFile {}

  record Close(OpenFile file, Completion completion) implements OfFile {}

  record NameOperation(Action action, Completion completion) implements Operation {}

  /** A rename, a deletion or a directory sync. */
  @FunctionalInterface
  interface Action {
    void run() throws IOException;
  }
}
