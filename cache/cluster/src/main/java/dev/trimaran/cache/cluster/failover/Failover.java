package dev.trimaran.cache.cluster.failover;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.FailoverRecords;
import dev.trimaran.cache.cluster.table.FailoverRecords.Mark;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.Version;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next primary of one shard. A failover ends when the row changes, whether by its own
 * decision or at the request of the old primary.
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
 *   <li>Wait indefinitely for each absent node that may have data on disk, unless half of the
 *       in-sync replicas are present with their data. Only an operator can end this wait, by
 *       declaring the node lost. Otherwise a late node would find its only copy replaced by an
 *       empty or outdated replica. One survivor of three is not enough, even if it never failed,
 *       because the other two acknowledge writes without it.
 *   <li>Once rules 4 and 6 allow it, give the absent nodes a short time to return, and then
 *       continue. Otherwise one dead machine would keep intact data unavailable. Time during which
 *       the shard could not have reopened anyway does not count, or a node would get no time at
 *       all.
 *   <li>Wait much longer for a silent node, unless the present replicas are known to have every
 *       acknowledged write. Its memory may have survived a pause or partition. Files that may lag
 *       must not shorten this wait, or persistence would be less safe than none. No files shorten
 *       the wait for an in-sync replica.
 *   <li>In a new cluster, wait for the founding nodes, because one of them may bring data.
 * </ol>
 */
final class Failover {

  /** How many failure timeouts to wait for a node that is not expected to have newer data. */
  static final int SHORT_WAIT_TIMEOUTS = 5;

  /** How many failure timeouts to wait for a founding node, or for a silent node (rule 8). */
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

  /** The evidence that the present in-sync replicas have the acknowledged writes. */
  private enum Evidence {
    /** Fewer than half of them are present with their data. */
    INSUFFICIENT,
    /** Half of them are present with their data, but a restart may have lost the latest writes. */
    LIKELY,
    /** Every quorum contains a present replica that has lost nothing. */
    CERTAIN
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
  private final int shard;
  private final Row row;
  private final long startedMs;
  private final Map<Member, Answer> answers = new LinkedHashMap<>();

  /** When each node last reported that it is still loading its files. */
  private final Map<Member, Long> loadingMs = new HashMap<>();

  private State state = State.FENCING;

  /** The last time at which rule 4 or 6 applied. The limited waits count from here. */
  private long blockedMs;

  /** The last time at which an absent node was silent, was loading, or had just started. */
  private long expectedMs;

  /** The incarnations that have been absent while the state was {@code RECOVERING}. */
  private final Set<Member> awaited = new HashSet<>();

  /** Not null if and only if the state is {@code DECIDED}. */
  private @Nullable Decision decision;

  /** Why the last {@link #advance} could not decide. Null in the state {@code DECIDED}. */
  private @Nullable Wait waiting;

  Failover(Peers peers, int shard, Predicate<Peer> refusesConnections) {
    this.peers = peers;
    this.shard = shard;
    this.refusesConnections = refusesConnections;
    row = peers.table().row(shard);
    startedMs = peers.now();
    blockedMs = startedMs;
  }

  int shard() {
    return shard;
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
    return hasPassed(timeouts, startedMs);
  }

  private boolean hasPassed(double timeouts, long sinceMs) {
    return peers.now() - sinceMs >= timeouts * peers.rules().timeoutMs();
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
      state = State.RECOVERING;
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
    Evidence evidence = evidence(absent);
    boolean hasNewcomer = awaited.addAll(absent);
    if (hasNewcomer || absent.stream().anyMatch(member -> isLoading(member) || isSilent(member))) {
      expectedMs = peers.now();
    }
    List<Member> mayHaveData =
        absent.stream().filter(member -> !Mark.DISKLESS.isOn(table, member)).toList();
    Wait forOnlyCopy =
        evidence == Evidence.INSUFFICIENT && !mayHaveData.isEmpty() && !skipsOnlyCopyRule()
            ? waitIndefinitely(mayHaveData)
            : null;
    List<Member> loading =
        absent.stream()
            .filter(each -> isLoading(each) && (evidence != Evidence.CERTAIN || wasInSync(each)))
            .toList();
    if (!loading.isEmpty()) { // Rule 5
      return Wait.of(Wait.Reason.LOADING, loading);
    }
    if (forOnlyCopy != null) { // Rule 6
      return forOnlyCopy;
    }
    if (!absent.isEmpty() && !hasWaitedForAbsentNodes(evidence)) {
      return Wait.of(Wait.Reason.BRIEFLY, absent);
    }
    if (awaitsFounders(table)) { // Rule 9
      return Wait.of(Wait.Reason.FOUNDERS, List.of());
    }
    boolean hasCandidate = !answered().isEmpty() && !table.planned(shard).isEmpty();
    return hasCandidate ? null : Wait.of(Wait.Reason.PLACEMENT, List.of());
  }

  /** Rules 7 and 8. The long wait also limits the wait for a node that keeps restarting. */
  private boolean hasWaitedForAbsentNodes(Evidence evidence) {
    if (peers.rules().has(ClusterBug.WAIT_COUNTS_FROM_THE_START) && evidence == Evidence.LIKELY) {
      return hasWaited(SHORT_WAIT_TIMEOUTS);
    }
    long sinceMs = evidence == Evidence.CERTAIN ? blockedMs : Math.max(blockedMs, expectedMs);
    return hasPassed(SHORT_WAIT_TIMEOUTS, sinceMs) || hasPassed(LONG_WAIT_TIMEOUTS, blockedMs);
  }

  /**
   * A new cluster has no data to give up, unless a node has brought some. A first primary that has
   * not added its replicas yet is probably just slow, but it may have acknowledged writes.
   */
  private Wait waitIndefinitely(List<Member> members) {
    blockedMs = peers.now();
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
   * Every quorum must contain a present member, because a member that lags, or whose disk is full,
   * lacks writes that the others have acknowledged.
   */
  private Evidence evidence(List<Member> absent) {
    List<Member> present =
        answered().stream().filter(member -> wasInSync(member) && isComplete(member)).toList();
    int needed = Math.max(1, row.toFence());
    if (peers.rules().has(ClusterBug.ONE_SURVIVOR_IS_ENOUGH)
        && present.stream().anyMatch(row.inSync()::contains)) {
      needed = 1;
    }
    if (present.stream().filter(this::hasLostNothing).count() >= needed) {
      return needsMemoryOfSilentMember(present, absent) ? Evidence.LIKELY : Evidence.CERTAIN;
    }
    // An old snapshot counts only if no other member could have a better replica.
    boolean isRecent =
        absent.stream().noneMatch(this::wasInSync)
            || !present.stream().allMatch(this::isOldSnapshot);
    return present.size() >= needed && isRecent ? Evidence.LIKELY : Evidence.INSUFFICIENT;
  }

  /** Rule 8. Even a synced log lacks writes if it was restored from an older copy. */
  private boolean needsMemoryOfSilentMember(List<Member> present, List<Member> absent) {
    return present.stream().filter(row.inSync()::contains).count() < row.toFence()
        && absent.stream().anyMatch(member -> row.inSync().contains(member) && isSilent(member))
        && !peers.rules().has(ClusterBug.FILES_COUNT_AS_CURRENT);
  }

  private boolean hasLostNothing(Member member) {
    return row.inSync().contains(member)
        || Mark.SYNCED.isOn(peers.table(), member)
        || peers.rules().has(ClusterBug.FILES_COUNT_AS_CURRENT);
  }

  /** A log may also end in an earlier epoch, if the last primary failed before its barrier. */
  private boolean isOldSnapshot(Member member) {
    return Version.epoch(version(member)) < row.epoch()
        && !row.inSync().contains(member)
        && !Mark.LOGGED.isOn(peers.table(), member);
  }

  /** A node that refuses connections has exited, and a node that answers pings is not paused. */
  private boolean isSilent(Member member) {
    Peer peer = requireNonNull(peers.of(member));
    return peer.isLost() && !refusesConnections.test(peer);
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
    String planned = peers.table().planned(shard).getFirst();
    Member best = mostAdvanced(complete.isEmpty() ? answered() : complete, planned);
    Outcome outcome;
    if (row.epoch() == 0) {
      outcome = Outcome.INTACT;
    } else if (complete.isEmpty()) {
      outcome = Outcome.EMPTY;
    } else {
      // A restarted primary warns if its own files lagged. One that kept running knows of no loss,
      // but may have lagged behind the members that have restarted. A former replica knows of no
      // loss either, although it has missed every write since it left the set.
      boolean isRestored =
          row.inSync().contains(best) || !wasInSync(best)
              ? evidence(List.of()) == Evidence.CERTAIN
              : complete.stream().filter(this::wasInSync).count() >= row.toFence();
      outcome = isRestored ? Outcome.RESTORED : Outcome.OUTDATED;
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
    return reportedMs != null && !hasPassed(LOADING_TIMEOUTS, reportedMs);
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
