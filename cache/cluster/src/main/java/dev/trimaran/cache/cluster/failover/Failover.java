package dev.trimaran.cache.cluster.failover;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.FailoverRecords;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.Version;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next primary of one virtual node. A failover ends when the row changes, whether by
 * its own decision or at the request of the old primary.
 *
 * <pre>{@code
 * FENCING ---- enough in-sync replicas have answered (rules 1-3) ----> DECIDED
 *    |                                                                    ^
 *    +-- no quorum is left (rule 4) --> RECOVERING ---- (rules 5-9) ------+
 * }</pre>
 *
 * <p>The rules, each with the failure that it prevents:
 *
 * <ol>
 *   <li>Fence at least one member of every quorum. Otherwise the old primary could still
 *       acknowledge writes, and the answers could miss an acknowledged write.
 *   <li>Choose the complete replica with the highest version. Any other replica could lack an
 *       acknowledged write.
 *   <li>Give a reachable primary a moment to answer, and prefer it. Otherwise one broken link would
 *       move a healthy primary.
 *   <li>Look beyond the in-sync replica set only when its unfenced members cannot form a quorum.
 *       Otherwise two primaries could acknowledge writes on the two sides of a network partition.
 *   <li>Wait for a node that is loading a replica that may be needed. Otherwise the smallest files,
 *       which load first, would win.
 *   <li>If an up-to-date replica from the in-sync replica set is present, wait only briefly for
 *       absent nodes. Otherwise one dead machine would keep intact data unavailable.
 *   <li>Without such a replica, wait indefinitely for each absent node that may have data on disk,
 *       until an operator declares it lost. Otherwise a late node would find its only copy replaced
 *       by an empty or outdated replica.
 *   <li>Wait a limited time for an absent node that keeps nothing on disk. Its memory may have
 *       survived a pause or partition, but it cannot have survived the process.
 *   <li>In a new cluster, wait for the founding nodes, because one of them may bring data.
 * </ol>
 */
final class Failover {

  /** How many failure timeouts to wait for a node that is not expected to have newer data. */
  static final int SHORT_WAIT_TIMEOUTS = 5;

  /** How many failure timeouts to wait for a founding node, or a silent node without files. */
  static final int LONG_WAIT_TIMEOUTS = 60;

  /** For how many failure timeouts a node counts as loading after it has said so. */
  private static final int LOADING_TIMEOUTS = 2;

  /** The fraction of a failure timeout that a reachable primary has to answer (rule 3). */
  private static final double PRIMARY_ANSWER_TIMEOUTS = 0.1;

  private enum State {
    FENCING,
    RECOVERING,
    DECIDED
  }

  /** The effect of a decision on the data. */
  enum Outcome {
    /** An in-sync replica takes over, or a new cluster opens. Nothing is lost. */
    INTACT,
    /**
     * The in-sync replica set has restarted, and enough of its members still have a complete
     * replica.
     */
    RESTORED,
    /** The best remaining replica may lack acknowledged writes. */
    OUTDATED,
    /** No complete replica remains. */
    EMPTY
  }

  /**
   * The result of a failover.
   *
   * @param version the version from which the new primary continues, or 0 if it starts empty
   * @param abandoned the nodes that may have newer data than that version
   */
  record Decision(Row next, Outcome outcome, long version, List<String> abandoned) {}

  private record Answer(boolean complete, long last) {}

  private final Peers peers;
  private final Predicate<Peer> refusesConnections;
  private final int vnode;
  private final Row row;
  private final long startedMs;
  private final Map<Member, Answer> answers = new LinkedHashMap<>();

  /** When each node last reported that it is still loading its files. */
  private final Map<Member, Long> loadingMs = new HashMap<>();

  private State state = State.FENCING;

  /**
   * When the state became {@code RECOVERING}. Nodes outside the set are fenced only from then on.
   */
  private long recoveringSinceMs;

  /** Not null if and only if the state is {@code DECIDED}. */
  private @Nullable Decision decision;

  /** Why the last {@link #advance} could not decide. Null in the state {@code DECIDED}. */
  private @Nullable Wait waiting;

  Failover(Peers peers, int vnode, Predicate<Peer> refusesConnections) {
    this.peers = peers;
    this.vnode = vnode;
    this.refusesConnections = refusesConnections;
    row = peers.table().row(vnode);
    startedMs = peers.now();
  }

  int vnode() {
    return vnode;
  }

  /** Returns the row that this failover replaces. */
  Row row() {
    return row;
  }

  @Nullable Decision decision() {
    return decision;
  }

  @Nullable Wait waiting() {
    return waiting;
  }

  /** Records a node's answer to the fence. Returns whether it is the node's first answer. */
  boolean answered(Member member, boolean complete, long last) {
    return answers.put(member, new Answer(complete, last)) == null;
  }

  void loading(Member member) {
    loadingMs.put(member, peers.now());
  }

  /** Returns whether the node must still be sent a fence. */
  boolean needsAnswerFrom(Peer peer) {
    return !answers.containsKey(peer.member())
        && switch (state) {
          case FENCING -> row.inSync().contains(peer.member());
          case RECOVERING -> true;
          case DECIDED -> false;
        };
  }

  boolean hasWaited(double timeouts) {
    return peers.now() - startedMs >= timeouts * peers.rules().timeoutMs();
  }

  /** Applies the rules to the answers so far. Returns whether this call reached the decision. */
  boolean advance() {
    if (state == State.DECIDED) {
      return false;
    }
    List<Member> complete = row.inSync().stream().filter(this::isComplete).toList();
    List<Member> unfenced = row.inSync().stream().filter(this::isUnanswered).toList();
    if (!complete.isEmpty() && complete.size() >= row.toFence()) { // Rule 1
      promote(complete);
    } else if (unfenced.size() >= Row.quorum(row.inSync()) // Rule 4
        && !(peers.rules().has(ClusterBug.OPENED_WHILE_SILENT) && hasWaited(2))) {
      waiting = waitIndefinitely(unfenced);
    } else {
      if (state == State.FENCING) {
        state = State.RECOVERING;
        recoveringSinceMs = peers.now();
      }
      waiting = obstacleToRecovery();
      if (waiting == null) {
        recover();
      }
    }
    check();
    return state == State.DECIDED;
  }

  private void promote(List<Member> complete) {
    Peer primary = peers.of(row.primary());
    boolean mayAnswer = primary != null && !primary.isLost() && isUnanswered(row.primary());
    if (mayAnswer && !hasWaited(PRIMARY_ANSWER_TIMEOUTS)) { // Rule 3
      waiting = Wait.of(Wait.Reason.BRIEFLY, List.of(row.primary()));
      return;
    }
    Member best = mostAdvanced(complete, row.primary().node());
    decide(new Decision(row.withPrimary(best), Outcome.INTACT, version(best), List.of()));
  }

  /** Rules 5 to 9. Returns null if there is nothing left to wait for. */
  private @Nullable Wait obstacleToRecovery() {
    OwnershipTable table = peers.table();
    List<Member> absent =
        peers.all().stream().map(Peer::member).filter(this::isUnanswered).toList();
    boolean isUpToDate = hasUpToDateReplica(absent);
    List<Member> loading =
        absent.stream()
            .filter(member -> isLoading(member) && (!isUpToDate || wasInSync(member)))
            .toList();
    if (!loading.isEmpty()) { // Rule 5
      return Wait.of(Wait.Reason.LOADING, loading);
    }
    List<Member> mayHaveData =
        absent.stream().filter(member -> !FailoverRecords.isDiskless(table, member)).toList();
    if (!isUpToDate && !mayHaveData.isEmpty() && !skipsOnlyCopyRule()) { // Rule 7
      return waitIndefinitely(mayHaveData);
    }
    boolean mayHaveMemory =
        !isUpToDate
            && absent.stream()
                .anyMatch(member -> !refusesConnections.test(requireNonNull(peers.of(member))));
    int timeouts = mayHaveMemory ? LONG_WAIT_TIMEOUTS : SHORT_WAIT_TIMEOUTS;
    // Fencing may have used up the wait before a restarted node was asked for its replica.
    boolean hadTimeToAnswer = peers.now() - recoveringSinceMs >= peers.rules().timeoutMs();
    if (!absent.isEmpty() && !(hasWaited(timeouts) && hadTimeToAnswer)) { // Rules 6 and 8
      return Wait.of(Wait.Reason.BRIEFLY, absent);
    }
    if (awaitsFounders(table)) { // Rule 9
      return Wait.of(Wait.Reason.FOUNDERS, List.of());
    }
    boolean hasCandidate = !answered().isEmpty() && !table.planned(vnode).isEmpty();
    return hasCandidate ? null : Wait.of(Wait.Reason.PLACEMENT, List.of());
  }

  /**
   * A new cluster has no data to give up, unless a node has brought some. A first primary that has
   * not added its replicas yet is probably just slow, but it may have acknowledged writes.
   */
  private Wait waitIndefinitely(List<Member> members) {
    OwnershipTable table = peers.table();
    boolean isFirstRow = row.version() == 1 && table.shape().copies() > 1;
    boolean isForming =
        !table.definitions().value().containsKey(FailoverRecords.ORIGIN)
            && (row.epoch() == 0 || (isFirstRow && !hasWaited(LONG_WAIT_TIMEOUTS)));
    return Wait.of(isForming ? Wait.Reason.STARTING : Wait.Reason.ONLY_COPY, members);
  }

  private boolean skipsOnlyCopyRule() {
    return peers.rules().has(ClusterBug.ONLY_COPY_GIVEN_UP)
        || peers.rules().has(ClusterBug.OPENED_WHILE_SILENT);
  }

  /**
   * A member's replica from an earlier epoch comes from an old snapshot, so it counts only if no
   * other member could have a better one. If the members have restarted, every quorum must contain
   * one of those present, because a member with a full or slow disk may lack writes that the others
   * have acknowledged.
   */
  private boolean hasUpToDateReplica(List<Member> absent) {
    boolean isMemberAbsent = absent.stream().anyMatch(this::wasInSync);
    List<Member> present =
        answered().stream().filter(member -> wasInSync(member) && isComplete(member)).toList();
    if (!isMemberAbsent) {
      return !present.isEmpty();
    }
    boolean areEnough =
        present.size() >= row.toFence() || present.stream().anyMatch(row.inSync()::contains);
    return areEnough
        && present.stream().anyMatch(member -> Version.epoch(version(member)) >= row.epoch());
  }

  /** If a node has brought only part of the data, the missing founders may have the rest. */
  private boolean awaitsFounders(OwnershipTable table) {
    if (row.epoch() > 0 || table.nodes().size() >= table.shape().founders()) {
      return false;
    }
    boolean isPartOfDataMissing =
        table.definitions().value().containsKey(FailoverRecords.ORIGIN)
            && answered().stream().noneMatch(this::isComplete);
    return isPartOfDataMissing || !hasWaited(LONG_WAIT_TIMEOUTS);
  }

  /** Starts a new in-sync replica set with the best complete replica, or else with an empty one. */
  private void recover() {
    List<Member> complete = answered().stream().filter(this::isComplete).toList();
    String planned = peers.table().planned(vnode).getFirst();
    Member best = mostAdvanced(complete.isEmpty() ? answered() : complete, planned);
    Outcome outcome;
    if (row.epoch() == 0) {
      outcome = Outcome.INTACT;
    } else if (complete.isEmpty()) {
      outcome = Outcome.EMPTY;
    } else {
      long members = complete.stream().filter(this::wasInSync).count();
      outcome = members >= row.toFence() ? Outcome.RESTORED : Outcome.OUTDATED;
    }
    Row next = new Row(row.version() + 1, row.epoch() + 1, best, List.of(best));
    decide(new Decision(next, outcome, version(best), abandoned(outcome)));
  }

  /**
   * If writes are known to be missing, any node may turn up with them. Even a node that has
   * answered may have been started with the wrong directory.
   */
  private List<String> abandoned(Outcome outcome) {
    if (outcome == Outcome.OUTDATED || outcome == Outcome.EMPTY) {
      return List.of(FailoverRecords.ANY_NODE);
    }
    SortedSet<String> names = new TreeSet<>(peers.table().nodes().keySet());
    row.inSync().forEach(member -> names.add(member.node()));
    answered().forEach(member -> names.remove(member.node()));
    return List.copyOf(names);
  }

  /**
   * Rule 2. Among equal replicas, prefers members of the in-sync replica set and then the named
   * node.
   */
  private Member mostAdvanced(List<Member> candidates, String preferred) {
    if (peers.rules().has(ClusterBug.ANY_MEMBER_TAKES_OVER)) {
      return candidates.getLast();
    }
    return Collections.max(
        candidates,
        Comparator.comparingLong(this::version)
            .thenComparing(member -> isComplete(member) && wasInSync(member))
            .thenComparing(member -> member.node().equals(preferred)));
  }

  private void decide(Decision result) {
    state = State.DECIDED;
    decision = result;
    waiting = null;
  }

  /** Returns the nodes that have answered, except those that have restarted since. */
  private List<Member> answered() {
    return answers.keySet().stream().filter(member -> peers.of(member) != null).toList();
  }

  private boolean isUnanswered(Member member) {
    return peers.of(member) != null && !answers.containsKey(member);
  }

  private boolean isComplete(Member member) {
    Answer answer = answers.get(member);
    return answer != null && answer.complete() && peers.of(member) != null;
  }

  private boolean isLoading(Member member) {
    Long reportedMs = loadingMs.get(member);
    return reportedMs != null
        && peers.now() - reportedMs < LOADING_TIMEOUTS * peers.rules().timeoutMs();
  }

  /** Returns whether the in-sync replica set names this or an earlier incarnation of the node. */
  private boolean wasInSync(Member member) {
    return row.inSync().stream().anyMatch(inSync -> inSync.node().equals(member.node()));
  }

  /** Returns the version of the node's replica, or 0 if it is incomplete. */
  private long version(Member member) {
    return isComplete(member) ? requireNonNull(answers.get(member)).last() : 0;
  }

  private void check() {
    Decision result = decision;
    Checks.that((state == State.DECIDED) == (result != null), "only DECIDED has a decision");
    Checks.that((result == null) == (waiting != null), "an undecided failover has a reason");
    if (result != null) {
      Checks.that(result.next().epoch() == row.epoch() + 1, "a failover begins the next epoch");
      Checks.that(answers.containsKey(result.next().primary()), "the new primary was fenced");
    }
  }
}
