package dev.trimaran.cache.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.store.keyspace.Keyspace;

/** Checks that a store's incrementally maintained counters match a full recount. */
final class Inspection {

  private Inspection() {}

  static void check(Store store) {
    StoreState state = store.state();
    long sum = state.wheel.bytes() + state.ghosts.bytes() + state.slabs.spareBytes();
    long[] live = new long[state.slabs.numberLimit()];
    for (int i = 0; i < store.count(); i++) {
      Database database = (Database) store.database(i);
      assertThat(database.number()).isEqualTo(i);
      sum += indexed(state, database, live);
    }
    for (int i = 0; i < state.slabs.numberLimit(); i++) {
      Slab slab = state.slabs.peek(i);
      if (slab != null) {
        assertThat((long) slab.live).as("live bytes of slab " + i).isEqualTo(live[i]);
        sum += Slab.footprint(slab.bytes.length);
      }
    }
    assertThat(state.usedBytes()).as("the ledger").isEqualTo(sum);
  }

  private static long indexed(StoreState state, Database database, long[] live) {
    Entries entries = database.entries();
    Records records = entries.records;
    long[] sums = new long[4];
    for (Index index : entries.indexes) {
      index.scan(
          0,
          Index.END,
          Integer.MAX_VALUE,
          place -> {
            long meta = records.meta(place);
            assertThat(Records.kind(meta)).as("the index leads to what lives").isNotZero();
            byte[] key = records.keyArray(place);
            int offset = records.keyOffset(place);
            int length = records.keyLength(place);
            long hash = state.hasher.hash(key, offset, length);
            assertThat(index.find(key, offset, length, hash)).isEqualTo(place);
            sums[0]++;
            long deadline = Records.expiryTime(meta);
            if (deadline >= 0) {
              sums[1]++;
              int timer = state.slabs.of(place).timer(Records.offset(place));
              assertThat(state.wheel.due(timer)).isLessThanOrEqualTo(deadline + 1);
            }
            if (Records.kind(meta) != Records.INLINE) {
              OverflowValue overflow = records.overflow(place);
              assertThat(overflow.accountedBytes)
                  .isEqualTo(overflow.computeBytes(state.memoryTracker));
              sums[2] += overflow.accountedBytes;
            }
            if (state.owns(hash)) {
              sums[3]++;
            }
            live[(int) (place >>> Slabs.OFFSET_BITS)] += Records.size(records.shape(place));
          });
    }
    assertThat(sums[0]).isEqualTo(entries.count());
    assertThat(sums[3]).isEqualTo(entries.ownedCount());
    assertThat(sums[1]).isEqualTo(entries.volatileCount());
    assertThat(sums[2]).isEqualTo(entries.overflowTable.heldBytes());
    assertThat(database.randomHandle() == Keyspace.ABSENT || sums[0] > 0).isTrue();
    for (Index index : entries.indexes) {
      assertThat(index.bytes()).isEqualTo(index.recount());
    }
    return entries.indexBytes() + entries.overflowTable.bytes();
  }
}
