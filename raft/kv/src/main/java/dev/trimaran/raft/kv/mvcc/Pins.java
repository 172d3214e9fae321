package dev.trimaran.raft.kv.mvcc;

import java.util.TreeMap;

/** The revisions that long reads, such as snapshots, still need. */
public final class Pins {

  private final TreeMap<Long, Integer> counts = new TreeMap<>();

  /** Holds a revision until closed; closing twice is harmless. */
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
