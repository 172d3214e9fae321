package dev.trimaran.raft.node.wal;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The exact locations of entries that were recently read one at a time. The sparse index gives only
 * an entry's block, which can be a hundred times as large as the entry. This class is thread-safe,
 * and holds at most 400 kB.
 *
 * <p>Nothing needs to be invalidated: a rewritten segment has another salt, and an overwritten
 * entry is in another block (see {@link IndexSampler}).
 */
final class KnownFrames {

  /** A prime, so that entries at regular intervals use all slots. */
  private static final int SLOTS = 6_007;

  /** A frame of {@code length} bytes, in the block that starts at {@code blockOffset}. */
  record Frame(long salt, int blockOffset, EntryPosition position, int length) {}

  private final AtomicReferenceArray<@Nullable Frame> slots = new AtomicReferenceArray<>(SLOTS);

  @Nullable Frame find(long salt, EntryBlock block, long index) {
    Frame frame = slots.get(Math.floorMod(index, SLOTS));
    boolean isCurrent =
        frame != null
            && frame.position.index() == index
            && frame.salt == salt
            && frame.blockOffset == block.start().offset();
    return isCurrent ? frame : null;
  }

  void add(Frame frame) {
    slots.setRelease(Math.floorMod(frame.position.index(), SLOTS), frame);
  }
}
