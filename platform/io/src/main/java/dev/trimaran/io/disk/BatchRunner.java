package dev.trimaran.io.disk;

import dev.trimaran.io.disk.Operation.Close;
import dev.trimaran.io.disk.Operation.NameOperation;
import dev.trimaran.io.disk.Operation.OfFile;
import dev.trimaran.io.disk.Operation.Sync;
import dev.trimaran.io.disk.Operation.Truncate;
import dev.trimaran.io.disk.Operation.Write;
import dev.trimaran.io.disk.Operation.WriteAgain;
import dev.trimaran.io.disk.Operation.Zeros;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Executes batches of disk operations. Consecutive writes and syncs of the same file are merged.
 * Their data is collected in a direct buffer, adjacent writes are combined into one system call,
 * and the file is synced once. The completion callbacks are then called in order.
 */
final class BatchRunner {

  private static final int GATHER_BYTES = 1 << 20;

  private final ByteBuffer gather = ByteBuffer.allocateDirect(GATHER_BYTES);
  private final Deque<OfFile> run = new ArrayDeque<>();
  private long gatherPosition;

  /** Executes and removes all operations in {@code batch}. */
  void run(Deque<Operation> batch) {
    while (!batch.isEmpty()) {
      switch (batch.remove()) {
        case Write write -> runMerged(write, batch);
        case Sync sync -> runMerged(sync, batch);
        case Zeros zeros ->
            runSingle(zeros, () -> zeros.file().writeZeros(zeros.position(), zeros.length()));
        case WriteAgain rewrite ->
            runSingle(
                rewrite,
                () ->
                    rewrite
                        .file()
                        .writeAgain(rewrite.from(), rewrite.position(), rewrite.length()));
        case Truncate truncate ->
            runSingle(truncate, () -> truncate.file().truncate(truncate.size()));
        case Close close -> close.completion().done(close.file().closeChannels());
        case NameOperation nameOperation ->
            nameOperation.completion().done(attempt(nameOperation.action()));
      }
    }
  }

  private static void runSingle(OfFile operation, Operation.Action action) {
    OpenFile file = operation.file();
    IOException earlierFailure = file.earlierFailure();
    operation
        .completion()
        .done(earlierFailure != null ? earlierFailure : file.recordFailure(attempt(action)));
  }

  private void runMerged(OfFile first, Deque<Operation> batch) {
    OpenFile file = first.file();
    run.add(first);
    while (batch.peek() instanceof OfFile next
        && next.file() == file
        && (next instanceof Write || next instanceof Sync)) {
      run.add(next);
      batch.remove();
    }
    IOException earlierFailure = file.earlierFailure();
    IOException failure =
        earlierFailure != null
            ? earlierFailure
            : file.recordFailure(attempt(() -> writeMerged(file)));
    while (!run.isEmpty()) {
      run.remove().completion().done(failure);
    }
  }

  private void writeMerged(OpenFile file) throws IOException {
    boolean sync = false;
    gather.clear();
    for (OfFile operation : run) {
      if (operation instanceof Write write) {
        add(file, write.position(), write.data());
      } else {
        sync = true;
      }
    }
    flush(file);
    if (sync) {
      file.fsync();
    }
  }

  private void add(OpenFile file, long position, ByteBuffer data) throws IOException {
    ByteBuffer rest = data.duplicate();
    long at = position;
    if (at != gatherPosition + gather.position()) {
      flush(file);
    }
    while (rest.hasRemaining()) {
      if (!gather.hasRemaining()) {
        flush(file);
      }
      if (gather.position() == 0) {
        gatherPosition = at;
      }
      int length = Math.min(rest.remaining(), gather.remaining());
      gather.put(gather.position(), rest, rest.position(), length);
      gather.position(gather.position() + length);
      rest.position(rest.position() + length);
      at += length;
    }
  }

  private void flush(OpenFile file) throws IOException {
    gather.flip();
    long at = gatherPosition;
    while (gather.hasRemaining()) {
      at += file.write(gather, at);
    }
    gather.clear();
  }

  private static @Nullable IOException attempt(Operation.Action action) {
    try {
      action.run();
      return null;
    } catch (IOException e) {
      return e;
    }
  }
}
