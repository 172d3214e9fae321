package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.requests.CommandCodec;
import dev.trimaran.raft.node.wal.KeptLog;
import dev.trimaran.raft.node.wal.KeptLogReader;
import dev.trimaran.raft.node.wal.LargeCommand;
import dev.trimaran.raft.node.wal.PartialLog;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/** Provides access to the committed entries of a log that is never compacted. */
final class CommittedLog implements LogReader, PartialLog {

  private final KeptLog log;
  private final KeptLogReader reader;
  private final LongSupplier committed;

  CommittedLog(KeptLog log, KeptLogReader reader, LongSupplier committed) {
    this.log = log;
    this.reader = reader;
    this.committed = committed;
  }

  @Override
  public long firstIndex() {
    return log.firstIndex();
  }

  @Override
  public long lastIndex() {
    return committed.getAsLong();
  }

  @Override
  public Entry read(long index) throws IOException {
    Checks.argument(
        index >= 1 && index <= lastIndex(), "the index must be between 1 and the commit index");
    return reader.read(index, index, 1, Integer.MAX_VALUE).getFirst();
  }

  @Override
  public List<Entry> read(long from, int maxEntries, int maxBytes) throws IOException {
    Checks.argument(from >= 1, "the index must be positive");
    Checks.argument(maxEntries > 0 && maxBytes > 0, "maxEntries and maxBytes must be positive");
    long last = lastIndex();
    return from > last ? List.of() : reader.read(from, last, maxEntries, maxBytes);
  }

  @Override
  public List<Entry> readSmall(long from, int maxEntries, int maxBytes) throws IOException {
    return reader.read(from, Math.max(from, lastIndex()), maxEntries, maxBytes, MAX_SMALL_BYTES);
  }

  @Override
  public LargeCommand open(long index) throws IOException {
    return reader.open(index, CommandCodec.HEADER_BYTES);
  }
}
