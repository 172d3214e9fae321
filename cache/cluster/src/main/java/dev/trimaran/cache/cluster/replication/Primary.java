package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.protocol.session.Consistency;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * This node as the primary of one virtual node: what it may answer, and what its copies have.
 *
 * <p>While a change of the set is open, everything counts in the old and in the new set.
 */
public final class Primary {

  final Holding holding;
  final List<Follower> followers = new ArrayList<>();

  /** The unit that is being written; empty between requests. */
  final Wire unit = new Wire();

  /** The version of that unit. */
  long opened;

  private final Peers peers;
  private final Stamps stamps;
  Row row;

  /** The first version of this epoch. Nothing is answered until a quorum has it. */
  long barrier = Long.MAX_VALUE;

  /** The set that is to follow the row's; null where no change is open. */
  @Nullable List<Member> nextSet;

  /** What the new set must have before the change is asked for. */
  long nextNeeds;

  /** The member that is to take the role over; new requests wait meanwhile. */
  @Nullable Member heir;

  long heirSinceMs;

  /** The row that was asked for. It is asked for again until the table has another. */
  @Nullable Row asked;

  long askedMs;

  /** Whether it has asked to end its epoch, or was fenced: it executes and counts nothing more. */
  boolean closed;

  boolean ended;

  /** The last versions on a quorum, on a quorum of at least {@code min-copies}, and on all. */
  private long onQuorum;

  private long onEnough;
  private long onAll;

  /** The stamp of the last probe that a quorum has answered. */
  private long confirmed;

  /** The last version that has removed an entry. */
  long lastRemoval;

  Primary(Peers peers, Stamps stamps, Holding holding, Row row) {
    this.stamps = stamps;
    this.peers = peers;
    this.holding = holding;
    this.row = row;
  }

  public int vnode() {
    return holding.vnode;
  }

  public int epoch() {
    return row.epoch();
  }

  public long last() {
    return holding.last;
  }

  public long lastRemoval() {
    return lastRemoval;
  }

  /** The last version that no takeover can take back. */
  public long committed() {
    return onQuorum;
  }

  /** Whether another node has the role now. What was not reached by then never will be. */
  public boolean hasEnded() {
    return ended;
  }

  /** Whether it executes nothing more in this epoch. */
  public boolean isClosed() {
    return closed || ended;
  }

  /** Whether it is giving its role to another node, which takes some milliseconds. */
  public boolean isHandingOver() {
    return heir != null;
  }

  /** Whether it may execute a request now. */
  public boolean serves() {
    long leaseMs = 2 * peers.rules().timeoutMs();
    return !isClosed()
        && heir == null
        && onQuorum >= barrier
        && peers.now() - Stamps.ms(confirmed) < leaseMs;
  }

  /** Whether its set is smaller than {@code min-copies}. */
  public boolean lacksCopies() {
    return row.inSync().size() < peers.rules().minCopies();
  }

  /** Whether a version is on as many members as a write of that level needs. */
  public boolean has(long version, Consistency.Level level) {
    return switch (level) {
      case ONE -> true;
      case QUORUM -> onEnough >= version;
      case ALL -> onAll >= version;
    };
  }

  /** Whether a quorum has answered a probe with this stamp or a later one. */
  public boolean isConfirmed(long stamp) {
    return confirmed >= stamp;
  }

  /** How many copies have a version. */
  public int copiesWith(long version) {
    return (int) followers.stream().filter(follower -> follower.matched >= version).count();
  }

  /** Whether a member has no room, and nothing can give way. */
  public boolean isFullElsewhere() {
    for (Follower follower : followers) {
      if (follower.full && row.inSync().contains(follower.peer.member())) {
        return true;
      }
    }
    return false;
  }

  /** Whether so much is under way to a copy that writers must wait. */
  public boolean isCongested() {
    for (Follower follower : followers) {
      if (follower.getsUnits()
          && follower.peer.stream().underWay() > peers.rules().backlogBytes()) {
        return true;
      }
    }
    return false;
  }

  @Nullable Follower follower(Member member) {
    for (Follower follower : followers) {
      if (follower.peer.run() == member.run()) {
        return follower;
      }
    }
    return null;
  }

  /** Whether a member counts for acknowledgements, in the old set or in the new. */
  boolean counts(Member member) {
    return row.inSync().contains(member) || (nextSet != null && nextSet.contains(member));
  }

  /** Finds out what the members have reached together. */
  void count() {
    if (isClosed()) {
      return;
    }
    stamps.next(peers.now()); // This node answers its own probe.
    List<Member> old = row.inSync();
    List<Member> next = nextSet == null ? old : nextSet;
    long quorum =
        Math.min(reached(old, Row.quorum(old), false), reached(next, Row.quorum(next), false));
    confirmed =
        Math.max(
            confirmed,
            Math.min(reached(old, Row.quorum(old), true), reached(next, Row.quorum(next), true)));
    if (quorum >= barrier) {
      onQuorum = Math.max(onQuorum, quorum);
      if (Math.min(old.size(), next.size()) >= peers.rules().minCopies()) {
        onEnough = Math.max(onEnough, quorum);
        onAll =
            Math.max(
                onAll,
                Math.min(reached(old, old.size(), false), reached(next, next.size(), false)));
      }
    }
  }

  /** The highest version, or stamp, that so many members of a set have. */
  long reached(List<Member> set, int members, boolean ofStamps) {
    long best = 0;
    for (int i = 0; i < set.size(); i++) {
      long candidate = of(set.get(i), ofStamps);
      int having = 0;
      for (int j = 0; j < set.size() && candidate > best; j++) {
        having += of(set.get(j), ofStamps) >= candidate ? 1 : 0;
      }
      best = having >= members ? candidate : best;
    }
    return best;
  }

  private long of(Member member, boolean ofStamps) {
    if (member.run() == peers.self().run()) {
      return ofStamps ? stamps.last() : holding.last;
    }
    Follower follower = follower(member);
    return follower == null ? 0 : ofStamps ? follower.confirmed : follower.matched;
  }
}
