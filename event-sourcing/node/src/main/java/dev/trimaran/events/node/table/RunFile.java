package dev.trimaran.events.node.table;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.table.Row;
import dev.trimaran.events.core.table.RowCursor;
import dev.trimaran.events.core.table.RowKey;
import dev.trimaran.events.core.table.Rows;
import dev.trimaran.events.core.table.Run;
import dev.trimaran.events.core.table.RunReader;
import dev.trimaran.events.node.storage.FileReads;
import dev.trimaran.events.node.storage.IndexCaches;
import dev.trimaran.raft.node.model.DamagedFileException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** The open file of a run. This class is thread-safe. */
final class RunFile implements Rows<IOException> {

  static final String REMEDY =
      "This node rebuilds its table of streams from the log; try again later, or use another node";

  private final TableContext context;
  private final DiskFile file;
  private final RunReader<IOException> cached;

  /** Every lookup starts at the root, so it stays outside the cache and its lock. */
  private volatile @Nullable ByteBuffer root;

  RunFile(TableContext context, Run run, DiskFile file) {
    this.context = context;
    this.file = file;
    this.cached = new RunReader<>(run, this::cachedBlock);
  }

  Run run() {
    return cached.run();
  }

  String path() {
    return file.path();
  }

  @Override
  public @Nullable Row seek(RowKey key, Direction direction) throws IOException {
    try {
      return cached.seek(key, direction);
    } catch (DamagedFileException e) {
      if (context.bugs().contains(PlantedBug.DAMAGE_READ_AS_ABSENT)) {
        return null;
      }
      throw e;
    }
  }

  /** Reads and verifies all rows, bypassing the cache. */
  RowCursor<IOException> cursor() throws IOException {
    return new RunReader<>(run(), this::block).cursor();
  }

  private ByteBuffer cachedBlock(long offset, int bytes) throws IOException {
    if (offset + bytes == run().bytes()) {
      ByteBuffer known = root;
      if (known == null) {
        known = block(offset, bytes);
        root = known;
      }
      return known;
    }
    var key = new IndexCaches.BlockKey(run().id(), offset);
    ByteBuffer block = context.blocks().get(key);
    if (block == null) {
      block = block(offset, bytes);
      context.blocks().put(key, block, bytes);
    }
    return block;
  }

  private ByteBuffer block(long offset, int bytes) throws IOException {
    MemoryOnly.beforeDiskRead();
    try {
      return RunReader.verify(FileReads.read(file, offset, bytes), run(), offset);
    } catch (DecodeException | IOException e) {
      if (e instanceof IOException failure && isTransient(failure)) {
        throw failure;
      }
      throw new DamagedFileException(
          context.world().disk().describe(path()), offset, String.valueOf(e.getMessage()), REMEDY);
    }
  }

  /** An interrupt or a shortage of file descriptors says nothing about the file. */
  private static boolean isTransient(IOException failure) {
    return failure instanceof InterruptedIOException
        || failure instanceof ClosedChannelException
        || (failure instanceof FileSystemException && !(failure instanceof NoSuchFileException));
  }

  void close() {
    file.close();
  }
}
