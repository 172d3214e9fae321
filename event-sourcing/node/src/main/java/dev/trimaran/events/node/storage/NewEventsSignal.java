package dev.trimaran.events.node.storage;

import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.model.IndexedName;
import dev.trimaran.events.core.model.StreamNames;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Lets readers that have reached the end of the log or of a stream wait for new events. Waiting
 * readers are woken once for each batch of events, and no wakeup is lost.
 *
 * <p>Stream names are hashed to a fixed number of slots, so that an append does not wake the
 * readers of all other streams. A collision only causes a read that finds nothing.
 */
final class NewEventsSignal {

  private static final Duration MAX_WAIT = Duration.ofDays(365);
  private static final String METADATA_PREFIX = StreamNames.metadataOf("");
  private static final int STREAM_SLOTS = 1 << 12;

  /** The slot that every event changes. */
  static final int WHOLE_LOG = STREAM_SLOTS;

  private static final int SLOTS = STREAM_SLOTS + 1;

  private final ReentrantLock lock = new ReentrantLock();
  private final @Nullable Condition[] newEvents = new Condition[SLOTS];

  /** For each slot, the position after the last batch that changed it. */
  private final long[] next = new long[SLOTS];

  /** The slots that the current batch changes. Only the thread that adds events accesses them. */
  private final BitSet changed = new BitSet(SLOTS);

  private boolean stopped;

  /**
   * Returns the slot of a stream. A stream shares the slot of its metadata stream, because each can
   * delete the other. A link stream has the slot of its index term.
   */
  static int slotOf(String stream) {
    int start = 0;
    while (stream.startsWith(METADATA_PREFIX, start)) {
      start += METADATA_PREFIX.length();
    }
    String name = stream.substring(start);
    IndexedName indexed = IndexedName.parse(name);
    return hash(indexed == null ? name : indexed.argument());
  }

  private static int hash(String name) {
    return name.hashCode() * 0x9e3779b9 >>> Integer.numberOfLeadingZeros(STREAM_SLOTS - 1);
  }

  /** Records an event for the next {@link #signal}. */
  void add(String stream, List<IndexTerm> terms) {
    changed.set(slotOf(stream));
    for (IndexTerm term : terms) {
      if (term.kind() != IndexTerm.Kind.TAG && term.kind() != IndexTerm.Kind.ORDINARY) {
        changed.set(hash(term.name()));
      }
    }
  }

  void signal(long newNext) {
    changed.set(WHOLE_LOG);
    lock.lock();
    try {
      for (int slot = changed.nextSetBit(0); slot >= 0; slot = changed.nextSetBit(slot + 1)) {
        next[slot] = newNext;
        wake(slot);
      }
    } finally {
      lock.unlock();
    }
    changed.clear();
  }

  /** Signals that the index has been replaced, so that any stream may have changed. */
  void signalAll(long newNext) {
    changed.set(0, SLOTS);
    signal(newNext);
  }

  void stop() {
    lock.lock();
    try {
      stopped = true;
      for (int slot = 0; slot < SLOTS; slot++) {
        wake(slot);
      }
    } finally {
      lock.unlock();
    }
  }

  private void wake(int slot) {
    Condition waiting = newEvents[slot];
    if (waiting != null) {
      waiting.signalAll();
    }
  }

  /**
   * Waits until a slot has changed at or after {@code position}. Returns false if the wait times
   * out.
   */
  boolean awaitBeyond(int slot, long position, Duration timeout)
      throws IOException, InterruptedException {
    long remaining = timeout.compareTo(MAX_WAIT) > 0 ? MAX_WAIT.toNanos() : timeout.toNanos();
    lock.lockInterruptibly();
    try {
      Condition waiting = newEvents[slot];
      if (waiting == null) {
        waiting = lock.newCondition();
        newEvents[slot] = waiting;
      }
      while (next[slot] <= position) {
        if (stopped) {
          throw new IOException("the node has stopped");
        }
        if (remaining <= 0) {
          return false;
        }
        remaining = waiting.awaitNanos(remaining);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }
}
