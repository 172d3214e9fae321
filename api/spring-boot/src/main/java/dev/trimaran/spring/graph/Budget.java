package dev.trimaran.spring.graph;

import java.io.File;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Limits the work of reading one entry to a multiple of its size. Work that can grow faster than
 * the entry is estimated before it is done, in steps of about one comparison or one allocated byte.
 */
final class Budget {
  /** The steps for one element that is copied, or for one iterator. */
  static final int ALLOCATION = 32;

  /** Allows a set of a few thousand entities whose {@code hashCode} is a constant. */
  private static final long BASE_STEPS = 1 << 24;

  private static final long STEPS_PER_BYTE = 128;

  /** Estimates grow exponentially with nested shared parts, and a double cannot overflow. */
  private double remaining;

  Budget(int entryBytes) {
    remaining = (double) (BASE_STEPS + STEPS_PER_BYTE * entryBytes);
  }

  void spend(double steps) {
    remaining -= Math.abs(steps); // A damaged collection can report a negative size.
    if (remaining < 0) {
      throw new UncacheableException(
          " would take too long to read, because of colliding hash codes, widely shared parts,"
              + " or a very long number or pattern",
          null);
    }
  }

  /** Pays for the hash codes of keys, and returns them. */
  int[] hash(List<@Nullable Object> keys) {
    payForHashing(keys);
    return keys.stream().mapToInt(Objects::hashCode).toArray();
  }

  void payForHashing(Collection<? extends @Nullable Object> keys) {
    var estimate = new Estimate(false);
    keys.forEach(key -> spend(estimate.of(key)));
  }

  void payForEquals(Object value) {
    spend(new Estimate(true).of(value));
  }

  /** Pays for comparing each key with the earlier keys that have the same hash code. */
  void payForCollisions(List<@Nullable Object> keys, int[] hashes) {
    var estimate = new Estimate(true);
    Map<Integer, Integer> counts = new HashMap<>();
    for (int i = 0; i < hashes.length; i++) {
      int earlier = counts.merge(hashes[i], 1, Integer::sum) - 1;
      if (earlier > 0) {
        spend(earlier * estimate.of(keys.get(i)));
      }
    }
  }

  /** Returns the steps for hashing or comparing an object, without the objects inside it. */
  static int ownSteps(@Nullable Object value) {
    int bytes =
        switch (value) {
          case null -> 0;
          case String text -> text.length();
          case StringBuilder text -> text.length();
          case StringBuffer text -> text.length();
          case BigInteger number -> number.bitLength() / Byte.SIZE;
          case BigDecimal number -> number.precision();
          case BitSet bits -> bits.length() / Byte.SIZE;
          case URI uri -> uri.toString().length();
          case Path path -> path.toString().length();
          case File file -> file.getPath().length();
          default -> value.getClass().isArray() ? Array.getLength(value) : 0;
        };
    return 1 + bytes / 16;
  }

  /** Estimates {@code hashCode} or {@code equals}, which visit a shared part once for each path. */
  private final class Estimate {
    private final boolean isForEquals;
    private final IdentityHashMap<Object, Double> known = new IdentityHashMap<>(2);

    Estimate(boolean isForEquals) {
      this.isForEquals = isForEquals;
    }

    double of(@Nullable Object value) {
      spend(1);
      if (value instanceof URL) {
        throw UncacheableException.containing(
            URL.class, "which needs a DNS lookup to be hashed or compared, unlike a URI");
      }
      if (value == null || Tables.isPlain(value) || LazyAssociations.isUnloaded(value)) {
        return ownSteps(value);
      }
      Double earlier = known.putIfAbsent(value, 1.0); // The provisional value ends a cycle.
      if (earlier != null) {
        return earlier;
      }
      spend(ALLOCATION);
      HashUse use = HashUse.of(value.getClass());
      double[] steps = {Tables.isContainer(value.getClass()) ? ALLOCATION : ownSteps(value)};
      Tables.forEachPart(
          value, isForEquals ? use.compared : use.hashed, part -> steps[0] += of(part));
      known.put(value, steps[0]);
      return steps[0];
    }
  }
}
