package dev.trimaran.events.node.table;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.events.core.table.Row;
import dev.trimaran.events.core.table.RowCursor;
import dev.trimaran.events.core.table.Run;
import dev.trimaran.events.core.table.RunWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes one run, for a flush or a merge, with one chunk in memory. The file needs no temporary
 * name, because nothing refers to it until it is durable.
 */
final class RunJob {

  private static final int MAX_BLOCK_BYTES = 2048;
  private static final int MAX_CHUNK_BYTES = 120 << 10;

  /** One large sync at the end would keep the disk busy, and delay the syncs of the log. */
  private static final int CHUNKS_PER_SYNC = 64;

  private enum Stage {
    WRITE,
    SYNC,
    SYNC_DIRECTORY,
    DONE
  }

  private final TableContext context;
  private final List<RunFile> inputs;
  private final RowCursor<IOException> rows;
  private final RunWriter writer;
  private final DiskFile file;
  private Stage stage = Stage.WRITE;
  private long offset;
  private long chunks;

  /** Set when the last row has been encoded. */
  private @Nullable Run run;

  /**
   * Creates the file.
   *
   * @param inputs the runs that the result replaces; none for a flush
   */
  RunJob(TableContext context, List<RunFile> inputs, RowCursor<IOException> rows)
      throws IOException {
    long id = context.world().randomness().nextLong() | Long.MIN_VALUE;
    this.context = context;
    this.inputs = inputs;
    this.rows = rows;
    this.writer = new RunWriter(id, Math.min(MAX_BLOCK_BYTES, context.bufferBytes() / 8));
    this.file = context.world().disk().open(TableContext.path(id), Disk.IoQueue.BULK);
  }

  List<RunFile> inputs() {
    return inputs;
  }

  /** Starts the next disk operation and returns null, or returns the result if none remains. */
  @Nullable RunFile step(Completion completion) throws IOException {
    switch (stage) {
      case WRITE -> write(completion);
      case SYNC -> {
        stage = run == null ? Stage.WRITE : Stage.SYNC_DIRECTORY;
        file.sync(completion);
      }
      case SYNC_DIRECTORY -> {
        stage = Stage.DONE;
        context.world().disk().syncDirectory(TableContext.DIRECTORY, Disk.IoQueue.BULK, completion);
      }
      case DONE -> {
        return new RunFile(context, Objects.requireNonNull(run), file);
      }
    }
    return null;
  }

  private void write(Completion completion) throws IOException {
    while (run == null && writer.outputBytes() < Math.min(MAX_CHUNK_BYTES, context.bufferBytes())) {
      Row row = rows.next();
      if (row == null) {
        run = writer.finish();
      } else {
        writer.add(row);
      }
    }
    ByteBuffer chunk = writer.takeOutput();
    long start = offset;
    offset += chunk.remaining();
    chunks++;
    if (run != null || chunks % CHUNKS_PER_SYNC == 0) {
      stage = Stage.SYNC;
    }
    file.write(start, chunk, completion);
  }

  void abandon() {
    file.close();
    context.delete(file.path());
  }
}
