package dev.trimaran.cache.core.store;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.eviction.Ghosts;
import dev.trimaran.cache.core.eviction.Policy;
import dev.trimaran.cache.core.eviction.Use;
import dev.trimaran.cache.core.expiry.TimerWheel;
import dev.trimaran.cache.core.keyspace.DatabaseKey;
import dev.trimaran.cache.core.keyspace.StoreListener;
import dev.trimaran.cache.core.ring.Slots;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The state that all databases of a store share: memory, time, limit and counters. */
final class StoreState {

  final Ledger ledger = new Ledger();
  final TimerWheel wheel = new TimerWheel(0);
  final Slabs slabs = new Slabs(ledger, wheel);
  final Hasher hasher;
  final Ghosts ghosts = new Ghosts();
  final StoreListener listener;
  final LongSupplier versions;
  final Randomness randomness;
  final Slots slots;
  final boolean isShared;

  /** By virtual node: whether this node is its primary. Only then do entries expire or give way. */
  final boolean[] owned;

  /** The virtual node that commands on a whole database work on, or {@link VNodeStore#OWNED}. */
  int scope = VNodeStore.OWNED;

  /** Grows whenever entries are removed. */
  long removals;

  /** Whether a copy of the virtual node in scope has no room. */
  boolean fullElsewhere;

  long now;
  int clock;
  long maxBytes;

  /** The heap that the process has for all databases, in bytes. */
  long memory = Long.MAX_VALUE;

  Policy policy;
  int samples;
  long hits;
  long misses;
  long expired;
  long evicted;

  /** The listener gets a report of each entry that grows to this many bytes. */
  long reportFrom = Long.MAX_VALUE;

  /** Whether lookups and writes count as uses of their entries. */
  boolean countsUses = true;

  /** See {@link Store#frozen(boolean)}. */
  boolean frozen;

  /** The key of the last entry that grew so large that it may exceed the limit by itself. */
  @Nullable DatabaseKey oversized;

  /** Whether a log has cleaning to do. */
  boolean inDebt;

  /** Bytes of records allocated since the last {@link Store#makeRoom}. */
  long written;

  private long dice;

  StoreState(
      StoreConfig config, StoreListener listener, LongSupplier versions, Randomness randomness) {
    this.listener = listener;
    this.versions = versions;
    this.randomness = randomness;
    StoreConfig.Sharing sharing = config.sharing();
    isShared = sharing != null;
    slots = sharing == null ? new Slots(1) : sharing.slots();
    hasher =
        new Hasher(sharing == null ? randomness : new SeededRandomness(sharing.hashSeed()), slots);
    owned = new boolean[slots.vnodes()];
    Arrays.fill(owned, !isShared);
    dice = randomness.nextLong() | 1;
    maxBytes = config.maxBytes();
    policy = config.policy();
    samples = config.samples();
  }

  /** The limit in force: the smaller of {@code maxmemory} and the share of the heap. */
  long capacity() {
    return maxBytes == 0 ? memory : Math.min(maxBytes, memory);
  }

  boolean owns(long hash) {
    return owned[hasher.vnode(hash)];
  }

  /** Whether this node is the primary of the entry at a place. */
  boolean owns(Records records, long place) {
    return !isShared
        || owned[
            slots.vnode(
                records.keyArray(place), records.keyOffset(place), records.keyLength(place))];
  }

  boolean isInScope(int vnode) {
    return scope == VNodeStore.OWNED ? owned[vnode] : scope == vnode;
  }

  /** A cheap random number (Marsaglia's xorshift), fast enough for each lookup. */
  int roll() {
    dice ^= dice << 13;
    dice ^= dice >>> 7;
    dice ^= dice << 17;
    return (int) (dice >>> 32);
  }

  /** Arms the timer of the page at that place, unless it fires earlier anyway. */
  void armTimer(long place, long deadlineMs) {
    int timer = slabs.of(place).timer(Records.offset(place));
    long due = deadlineMs + 1;
    if (due < wheel.due(timer)) {
      long before = wheel.bytes();
      wheel.arm(timer, due);
      ledger.add(wheel.bytes() - before);
    }
  }

  /** Whether S3-FIFO remembers that it evicted the key of that hash a short time ago. */
  boolean isGhost(long hash) {
    return policy.ranking() == Policy.Ranking.QUEUES && ghosts.remembers(hash);
  }

  /** Remembers a key that S3-FIFO evicted from its small queue. */
  void addGhost(long hash) {
    long before = ghosts.bytes();
    ghosts.add(hash);
    ledger.add(ghosts.bytes() - before);
  }

  /** Sets how many ghosts are remembered: as many as there are entries. */
  void fitGhosts(long count) {
    long before = ghosts.bytes();
    ghosts.fit(count);
    ledger.add(ghosts.bytes() - before);
  }

  void forgetGhosts() {
    ledger.add(-ghosts.bytes());
    ghosts.clear();
  }

  /** Bytes held for all databases together: timers and ghosts. */
  long sharedBytes() {
    return wheel.bytes() + ghosts.bytes();
  }

  long usedBytes() {
    return ledger.bytes();
  }

  int freshUse() {
    return Use.fresh(policy.ranking(), clock);
  }

  /** The use word of an entry after a use now. */
  int used(int use) {
    return !countsUses
        ? use
        : Use.used(
            use,
            policy.ranking(),
            clock,
            policy.ranking() == Policy.Ranking.FREQUENCY ? roll() : 0);
  }
}
