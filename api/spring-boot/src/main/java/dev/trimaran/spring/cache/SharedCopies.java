package dev.trimaran.spring.cache;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;

/**
 * The immutable values that were decoded recently. A value is found by the bytes of its entry, so
 * it is never stale. The references are weak, so the values need not count toward the memory limit.
 */
final class SharedCopies {
  private static final int SLOT_BITS = 12;

  /** Fibonacci hashing spreads entries that differ in few bits. */
  private static final int GOLDEN_RATIO = 0x9E3779B9;

  @SuppressWarnings("ArrayRecordComponent") // The record is never compared.
  private record Copy(byte[] entry, Object value) {}

  private final AtomicReferenceArray<WeakReference<Copy>> slots =
      new AtomicReferenceArray<>(1 << SLOT_BITS);
  private final Function<byte[], Object> decoder;

  SharedCopies(Function<byte[], Object> decoder) {
    this.decoder = decoder;
  }

  /** Returns the value of an entry, which the caller must not modify afterward. */
  Object of(byte[] entry) {
    int slot = (Arrays.hashCode(entry) * GOLDEN_RATIO) >>> (Integer.SIZE - SLOT_BITS);
    WeakReference<Copy> reference = slots.get(slot);
    Copy copy = reference == null ? null : reference.get();
    if (copy == null || !Arrays.equals(copy.entry, entry)) {
      copy = new Copy(entry, decoder.apply(entry));
      slots.setRelease(slot, new WeakReference<>(copy));
    }
    return copy.value;
  }
}
