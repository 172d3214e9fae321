package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.core.store.VNodeStore;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.HashSet;
import java.util.Set;

/**
 * Makes a copy whole while its virtual node is written to. It walks over the ranges, and sends the
 * entries of each whose checksum differs from the copy's.
 *
 * <p>The copy gets every unit from the first moment on. So before a command changes a key that the
 * walk has not reached, the key is sent as it is. From then on its version is later than the first
 * moment, and the walk leaves it alone. That keeps the copy's checksums true enough: where a range
 * is equal, no key of it has changed.
 */
final class Resync {

  /** What the walk counts for looking at an entry, in bytes. */
  private static final int ENTRY_WORK = 8;

  private static final int LARGE_BYTES = 64 << 10;

  private final VNodeStore store;
  private final Databases databases;
  private final Link link;
  private final int vnode;
  private final long moment;
  private final long[] theirSums;
  private final EntrySlices slices;

  /**
   * Keys that were sent for the open unit: it may remove one and then name it again. And large
   * ones, which are sent once however many commands leave them as they are.
   */
  private final Set<DatabaseKey> sentForUnit = new HashSet<>();

  private final Set<DatabaseKey> sentLarge = new HashSet<>();

  /** The ranges before this one are complete. */
  private int range;

  /** Begins at the last version of the holding. */
  Resync(VNodeStore store, Link link, Holding holding, long[] theirSums) {
    this.store = store;
    this.databases = store.databases();
    this.link = link;
    this.theirSums = theirSums;
    vnode = holding.vnode;
    moment = holding.last;
    slices = new EntrySlices(link, vnode);
  }

  boolean isComplete() {
    return range == theirSums.length;
  }

  /** A command is about to change a key, or to read it for a change. */
  void changing(int database, View key) {
    if (store.range(key) < range) {
      return;
    }
    long place = store.peek(database, key);
    Keyspace keys = databases.database(database);
    if (place != Keyspace.ABSENT && keys.version(place) > moment) {
      return;
    }
    DatabaseKey name = DatabaseKey.of(database, key.array(), key.offset(), key.length());
    if (!sentForUnit.add(name)) {
      return;
    }
    if (place == Keyspace.ABSENT) {
      slices.absent(database, key);
    } else if (keys.bytes(place) < LARGE_BYTES || sentLarge.add(name)) {
      slices.entry(keys, place);
    }
  }

  void unitEnded() {
    sentForUnit.clear();
  }

  /** Goes on for about so many bytes; returns how many of them it has left. */
  long advance(long bytes) {
    long each = ENTRY_WORK * (1 + store.count(vnode) / store.ranges());
    long left = bytes;
    while (left > 0 && !isComplete()) {
      long before = link.written();
      if (RangeSums.ofVersions(store, vnode, range) != theirSums[range]) {
        sendRange();
      }
      range++;
      left -= each + link.written() - before;
    }
    return left;
  }

  private void sendRange() {
    if (theirSums[range] != 0) {
      link.begin(StreamMessages.CLEAR).number(vnode).number(range);
      link.end();
    }
    store.walk(
        vnode,
        range,
        (keys, place) -> {
          if (keys.version(place) <= moment) {
            slices.entry(keys, place);
          }
        });
  }
}
