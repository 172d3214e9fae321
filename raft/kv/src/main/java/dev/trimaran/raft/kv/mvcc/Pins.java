package dev.trimaran.raft.kv.mvcc;

import java.util.TreeMap;

/**
 * Tracks the revisions that long-running reads, such as snapshots, still need. Compaction does not
 * free the versions that are visible at such a <em>pinned</em> revision.
 */
public final class Pins {

  private final TreeMap<Long, Integer> counts = new TreeMap<>();

  /**
   * Protects one revision from compaction until the pin is closed. Closing a pin twice is harmless.
   */
  public final class Pin implements AutoCloseable {

    private final long revision;
    private boolean open = true;

    private Pin(long revision) {
      this.revision = revision;
    }

    @Override
    public void close() {
      synchronized (counts) {
        if (open) {
          open = false;
          counts.computeIfPresent(revision, (key, count) -> count == 1 ? null : count - 1);
        }
      }
    }
  }

  Pin add(long revision) {
    synchronized (counts) {
      counts.merge(revision, 1, Integer::sum);
    }
    return new Pin(revision);
  }

  /** Returns the lowest pinned revision, or {@link Long#MAX_VALUE} if there is none. */
  long lowest() {
    synchronized (counts) {
      return counts.isEmpty() ? Long.MAX_VALUE : counts.firstKey();
    }
  }
}
