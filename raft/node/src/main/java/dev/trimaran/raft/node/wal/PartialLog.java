package dev.trimaran.raft.node.wal;

import dev.trimaran.raft.core.model.Entry;
import java.io.IOException;
import java.util.List;

/** Reads committed entries without ever loading a large entry as a whole. */
public interface PartialLog {

  /** The size of the largest entry that {@link #readSmall} returns. */
  int MAX_SMALL_BYTES = 128 << 10;

  /**
   * Reads consecutive entries, and stops before the first large entry, even if that is {@code
   * from}.
   */
  List<Entry> readSmall(long from, int maxEntries, int maxBytes) throws IOException;

  /** Opens the command in an entry. The caller must close the result. */
  LargeCommand open(long index) throws IOException;
}
