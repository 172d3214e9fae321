package dev.trimaran.raft.typed;

import java.util.ArrayDeque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The changes that one listener has not received yet. The replica adds them without waiting, and
 * the listener's thread takes and decodes them. Once commands are missing, the feed accepts no more
 * until the listener has reached the gap.
 */
final class Feed<M extends TypedMachine<C, R>, C, R> {

  /** The size of the queued commands and results at which a gap begins. */
  static final int MAX_BYTES = 8 << 20;

  private static final int ITEM_BYTES = 64;

  private record Item(long index, byte[] command, byte[] result) {
    long bytes() {
      return ITEM_BYTES + command.length + (long) result.length;
    }
  }

  private final MachineType<M, C, R> type;
  private final Replica<M, C, R> replica;
  private final Runnable onAvailable;
  private final ArrayDeque<Item> queue = new ArrayDeque<>();
  private long bytes;
  private boolean hasGap;

  /** Whether {@link #onAvailable} has run since {@link #poll} last returned null. */
  private boolean isAnnounced;

  /**
   * @param onAvailable must make another thread call {@link #poll} until it returns null
   */
  Feed(MachineType<M, C, R> type, Replica<M, C, R> replica, Runnable onAvailable) {
    this.type = type;
    this.replica = replica;
    this.onAvailable = onAvailable;
  }

  synchronized void add(long index, byte[] command, byte[] result) {
    hasGap |= bytes >= MAX_BYTES;
    if (!hasGap) {
      queue.add(new Item(index, command, result));
      bytes += queue.getLast().bytes();
    }
    announce();
  }

  synchronized void addGap() {
    hasGap = true;
    announce();
  }

  private void announce() {
    if (!isAnnounced) {
      isAnnounced = true;
      onAvailable.run();
    }
  }

  /** Returns the next change, or null if there is none. Only one thread may call this method. */
  @Nullable Change<M, C, R> poll() {
    Item item;
    synchronized (this) {
      item = queue.poll();
      if (item == null && !hasGap) {
        isAnnounced = false;
        return null;
      }
      bytes -= item == null ? 0 : item.bytes();
    }
    if (item == null) {
      Supplier<M> state = replica.capture(this::endGap);
      return new Change.Gap<>(state.get());
    }
    return new Change.Applied<>(
        item.index(), type.commands().decode(item.command()), type.results().decode(item.result()));
  }

  private synchronized void endGap() {
    hasGap = false;
  }
}
