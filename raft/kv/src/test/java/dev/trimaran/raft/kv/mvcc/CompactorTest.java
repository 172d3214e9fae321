package dev.trimaran.raft.kv.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CompactorTest {

  private static final int KEYS = 100;

  @Test
  void freesOverwrittenVersionsWithoutSearchingTheIndex() {
    var comparisons = new AtomicLong();
    var index =
        new ConcurrentSkipListMap<byte[], Version>((left, right) -> {
          comparisons.incrementAndGet();
          return Arrays.compareUnsigned(left, right);
        });
    var log = new RevisionLog();
    var size = new StoreSize();
    for (int revision = 1; revision <= 4 * KEYS; revision++) {
      byte[] key = {(byte) (revision % KEYS)};
      var at = new Version.Revision(revision, 0);
      Version version =
          Version.of(
              key, ByteBuffer.allocate(10), at, new Version.Lineage(1, 1, 0), index.get(key));
      index.put(key, version);
      log.append(version);
      size.add(version);
    }
    long allBytes = size.bytes();
    comparisons.set(0);

    var compactor = new Compactor(index, log, size, new DeletedRanges(index, log));
    while (compactor.hasPendingWork(3 * KEYS)) {
      compactor.compact(3 * KEYS, 7);
    }

    assertThat(size.bytes()).as("two of each key's four versions remain").isEqualTo(allBytes / 2);
    assertThat(comparisons).hasValue(0);
  }
}
