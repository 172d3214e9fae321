package dev.trimaran.cache.node.cluster;

import static dev.trimaran.cache.node.cluster.Guarantees.TIMEOUT_MS;

import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * One way in which the replicas of a shard fail and return, right after a write was acknowledged.
 * {@link #all} enumerates the combinations, and {@link RecoveryRun} plays one.
 *
 * @param failures the replicas that fail together, in the order of their return
 * @param isLate whether the one long gap, which precedes the last return or follows the second
 *     fault, is longer than all of the controller's timeouts, rather than shorter than all of them.
 *     Apart from that gap, each node returns as soon as the previous node has loaded.
 * @param loadMs how long a restarted node reads its files
 */
record RecoverySequence(
    Setup setup, List<Failure> failures, boolean isLate, int loadMs, SecondFault secondFault) {

  static final int SLOW_LOAD_MS = 8 * TIMEOUT_MS;

  /**
   * The cluster before the failures.
   *
   * @param hasLag whether the last replica is partitioned until the failures, and so misses the
   *     write
   */
  record Setup(int copies, int minCopies, Storage storage, boolean hasLag, Move move) {
    Setup(int copies, int minCopies, Storage storage, boolean hasLag) {
      this(copies, minCopies, storage, hasLag, Move.NONE);
    }
  }

  /** How the shard moves between the last {@code SAVE} and the write. */
  enum Move {
    NONE,
    /** The primary is being removed, and a new replica has just received the shard. */
    UNFINISHED,
    /** The primary has been removed and restarted, so its files no longer have the shard. */
    PRIMARY,
    /** As {@link #PRIMARY}, for each replica in turn. */
    ALL
  }

  /** The failure of a replica, where replica 0 is the primary. */
  record Failure(int replica, Fault fault) {}

  enum Fault {
    KILL,
    /** Loses all unsynced data, which includes the write unless every write is synced. */
    POWER_LOSS,
    PAUSE,
    /** A kill, after which a bit of the snapshot is flipped. */
    DAMAGE,
    /** SIGTERM. The next failure follows when the node has exited. */
    STOP,
    /** A kill, after which a bit is flipped in a part of the log that is known to be synced. */
    DAMAGED_LOG,
    /** A kill, after which a bit of the last log record is flipped, as if by a torn write. */
    DAMAGED_LOG_END,
    /** A kill, after which the directory is replaced by a copy from before the write. */
    OLD_DIRECTORY;

    boolean damagesFiles() {
      return this == DAMAGE
          || this == DAMAGED_LOG
          || this == DAMAGED_LOG_END
          || this == OLD_DIRECTORY;
    }
  }

  /** The kinds of persistence. A kill is listed only where it keeps more than a power loss does. */
  enum Storage {
    NONE(Durability.NONE, Fault.POWER_LOSS, Fault.PAUSE),
    /** The default. All snapshots precede the write. */
    SNAPSHOTS(snapshots(), Fault.POWER_LOSS, Fault.PAUSE, Fault.DAMAGE),
    /** As {@link #SNAPSHOTS}, but the primary of two replicas saves again after the write. */
    NEWER_SNAPSHOT(snapshots(), Fault.POWER_LOSS, Fault.PAUSE, Fault.DAMAGE),
    EVERYSEC(
        new Durability(true, SyncPolicy.EVERYSEC, List.of()),
        Fault.KILL,
        Fault.POWER_LOSS,
        Fault.PAUSE,
        Fault.DAMAGE),
    ALWAYS(SimulatedCluster.Shape.FSYNC_ALWAYS, Fault.POWER_LOSS, Fault.PAUSE, Fault.DAMAGE);

    @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
    final Durability durability;

    @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list.
    final List<Fault> faults;

    Storage(Durability durability, Fault... faults) {
      this.durability = durability;
      this.faults = List.of(faults);
    }

    /** Returns the faults that are combined with fewer of the other dimensions. */
    List<Fault> furtherFaults() {
      return switch (this) {
        case NONE, SNAPSHOTS, NEWER_SNAPSHOT -> List.of(Fault.STOP);
        case EVERYSEC -> List.of(Fault.STOP, Fault.DAMAGED_LOG_END);
        case ALWAYS ->
            List.of(Fault.STOP, Fault.DAMAGED_LOG, Fault.DAMAGED_LOG_END, Fault.OLD_DIRECTORY);
      };
    }

    private static Durability snapshots() {
      return new Durability(false, SyncPolicy.EVERYSEC, List.of(new SavePoint(3600, 1)));
    }
  }

  /** A fault during the recovery. Its victim returns after all other nodes. */
  enum SecondFault {
    NONE,
    /** The first node to return loses power two timeouts later, possibly while it is loading. */
    FIRST_TO_RETURN_CRASHES,
    /** The first node to return is paused two timeouts later, possibly while it is loading. */
    FIRST_TO_RETURN_PAUSES,
    /** The next primary loses power at the moment when the table names it. */
    NEW_PRIMARY_CRASHES,
    /** The first node to return is restarted cleanly two timeouts later. */
    FIRST_TO_RETURN_RESTARTS,
    /** The last node never returns, and an operator declares it lost. */
    LAST_IS_DECLARED_LOST
  }

  boolean has(Fault fault) {
    return failures.stream().anyMatch(each -> each.fault() == fault);
  }

  /** Returns all sequences, always in the same order. */
  static List<RecoverySequence> all() {
    List<RecoverySequence> all = new ArrayList<>();
    for (Setup setup : setups()) {
      for (List<Failure> failures : extensions(setup, List.of())) {
        boolean loads =
            setup.storage() != Storage.NONE
                && failures.stream().anyMatch(each -> each.fault() != Fault.PAUSE);
        for (int loadMs : loads ? List.of(0, SLOW_LOAD_MS) : List.of(0)) {
          for (boolean isLate : List.of(false, true)) {
            for (SecondFault second : SecondFault.values()) {
              all.add(new RecoverySequence(setup, failures, isLate, loadMs, second));
            }
          }
        }
      }
    }
    return all.stream()
        .filter(RecoverySequence::isSelected)
        .sorted(Comparator.comparing(each -> each.extras() > 0))
        .toList();
  }

  /**
   * Limits the run time. Moves, the further faults and an operator's actions are not combined with
   * slow loading. With three replicas, a sequence has only one of them, and the default {@code
   * min-copies}.
   */
  private boolean isSelected() {
    long extras = extras();
    if (extras == 0) {
      return true;
    }
    return loadMs == 0 && (setup.copies() < 3 || (extras == 1 && setup.minCopies() == 1 && isLate));
  }

  private long extras() {
    List<Fault> further = setup.storage().furtherFaults();
    boolean isByOperator =
        secondFault == SecondFault.FIRST_TO_RETURN_RESTARTS
            || secondFault == SecondFault.LAST_IS_DECLARED_LOST;
    return Stream.of(
            setup.move() != Move.NONE,
            failures.stream().anyMatch(each -> further.contains(each.fault())),
            isByOperator)
        .filter(is -> is)
        .count();
  }

  private static List<Setup> setups() {
    List<Setup> all = new ArrayList<>();
    for (int copies = 1; copies <= 3; copies++) {
      for (int minCopies = 1; minCopies <= Math.min(2, copies); minCopies++) {
        for (Storage storage : Storage.values()) {
          if (storage == Storage.NEWER_SNAPSHOT && copies != 2) {
            continue;
          }
          for (boolean hasLag : copies == 1 ? List.of(false) : List.of(false, true)) {
            all.add(new Setup(copies, minCopies, storage, hasLag));
          }
          if (minCopies == 1 && storage != Storage.NONE && storage != Storage.NEWER_SNAPSHOT) {
            for (Move move : List.of(Move.UNFINISHED, Move.PRIMARY, Move.ALL)) {
              all.add(new Setup(copies, minCopies, storage, false, move));
            }
          }
        }
      }
    }
    return all;
  }

  /** Returns all longer lists of failures that start with {@code earlier}. */
  private static List<List<Failure>> extensions(Setup setup, List<Failure> earlier) {
    List<List<Failure>> all = new ArrayList<>();
    List<Fault> faults = new ArrayList<>(setup.storage().faults);
    faults.addAll(setup.storage().furtherFaults());
    for (int replica = 0; replica < setup.copies(); replica++) {
      // Without a lag, the replicas 1 and 2 are interchangeable.
      boolean isMirrored = replica == 2 && !setup.hasLag() && !contains(earlier, 1);
      for (Fault fault : faults) {
        // A damaged node has no data to offer, so it only returns first. With a single replica, a
        // damaged node would not start.
        boolean isPossible = !fault.damagesFiles() || (earlier.isEmpty() && setup.copies() > 1);
        // A replica that lacks the write loses nothing more in a power loss than in a kill.
        boolean isLagging = setup.hasLag() && replica == setup.copies() - 1;
        boolean isRepeated = isMirrored || (isLagging && fault == Fault.KILL);
        if (isPossible && !isRepeated && !contains(earlier, replica)) {
          List<Failure> longer = new ArrayList<>(earlier);
          longer.add(new Failure(replica, fault));
          all.add(List.copyOf(longer));
          all.addAll(extensions(setup, longer));
        }
      }
    }
    return all;
  }

  private static boolean contains(List<Failure> failures, int replica) {
    return failures.stream().anyMatch(each -> each.replica() == replica);
  }
}
