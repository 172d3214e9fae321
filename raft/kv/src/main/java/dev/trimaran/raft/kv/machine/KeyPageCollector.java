package dev.trimaran.raft.kv.machine;

import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.mvcc.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects a {@link KeyPage}, and stops the scan when the page is full or its budget is spent. */
final class KeyPageCollector implements MvccStore.Visitor {

  private final Predicate<byte[]> filter;
  private final int maxKeys;
  private final List<Version> versions = new ArrayList<>();
  private int budget;
  private byte[] previous = new byte[0];
  private byte @Nullable [] next;

  KeyPageCollector(Predicate<byte[]> filter, int maxKeys, int maxExamined) {
    this.filter = filter;
    this.maxKeys = maxKeys;
    this.budget = maxExamined;
  }

  @Override
  public boolean visit(Version version) {
    byte[] key = version.key();
    boolean matches = !version.isTombstone() && filter.test(key);
    if (budget-- == 0 || (matches && versions.size() == maxKeys)) {
      // The shortest prefix that sorts after the previous key, because a key can be very long.
      next = Arrays.copyOf(key, Arrays.mismatch(previous, key) + 1);
      return false;
    }
    if (matches) {
      versions.add(version);
    }
    previous = key;
    return true;
  }

  KeyPage page() {
    return new KeyPage(List.copyOf(versions), next);
  }
}
