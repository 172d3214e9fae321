package dev.trimaran.cache.cluster.failover;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The search for the next primary of one virtual node; it ends when the row changes. */
final class Takeover {

  /** So many failure timeouts are waited for silent nodes that may have everything. */
  static final int SILENT_TIMEOUTS = 60;

  /** What a fenced node has. */
  record Answer(boolean whole, long last) {}

  final int vnode;
  final Row row;
  final Map<Member, Answer> answers = new LinkedHashMap<>();
  private final Peers peers;
  private final long beganMs;

  /** When a node last said that it still reads its files. */
  long loadingMs = Long.MIN_VALUE / 2;

  /** The row that was found. */
  @Nullable Row next;

  Takeover(Peers peers, int vnode) {
    this.peers = peers;
    this.vnode = vnode;
    row = peers.table().row(vnode);
    beganMs = peers.now();
  }

  /** The members that run, and have promised nothing yet. */
  private long unfenced() {
    return row.inSync().stream()
        .filter(member -> peers.of(member) != null && !answers.containsKey(member))
        .count();
  }

  /** Whether nobody can acknowledge in the old epoch any more. */
  private boolean isOver() {
    return unfenced() < Row.quorum(row.inSync())
        || (peers.rules().has(ClusterBug.OPENED_WHILE_SILENT) && waited(2));
  }

  /** Whether a node is to be fenced: a member, or anybody once the set has failed. */
  boolean asks(Peer peer) {
    return next == null
        && !answers.containsKey(peer.member())
        && (row.inSync().contains(peer.member()) || isOver());
  }

  private boolean waited(double timeouts) {
    return peers.now() - beganMs >= timeouts * peers.rules().timeoutMs();
  }

  /** Sets {@link #next} once enough nodes have answered. */
  void decide() {
    List<Member> whole = row.inSync().stream().filter(this::isWhole).toList();
    if (!whole.isEmpty() && whole.size() >= row.toFence()) {
      Peer primary = peers.of(row.primary());
      if (primary == null
          || primary.isLost()
          || answers.containsKey(row.primary())
          || waited(0.1)) {
        next = row.withPrimary(best(whole, row.primary().node()));
      }
    } else if (isOver() && !answers.isEmpty() && isAllKnown()) {
      recover();
    }
  }

  private boolean isWhole(Member member) {
    Answer answer = answers.get(member);
    return answer != null && answer.whole() && peers.of(member) != null;
  }

  private boolean isAllKnown() {
    OwnershipTable table = peers.table();
    boolean allAnswered =
        peers.all().stream().allMatch(peer -> answers.containsKey(peer.member()))
            && (row.epoch() > 0 || table.nodes().size() >= table.shape().founders());
    boolean anyLoads = peers.now() - loadingMs < 2 * peers.rules().timeoutMs();
    boolean waitedEnough =
        waited(peers.rules().has(ClusterBug.OPENED_WHILE_SILENT) ? 2 : SILENT_TIMEOUTS);
    return !table.planned(vnode).isEmpty() && (allAnswered || (waitedEnough && !anyLoads));
  }

  /** Names the most advanced whole copy of all, or else any node, which opens empty. */
  private void recover() {
    List<Member> running =
        answers.keySet().stream().filter(member -> peers.of(member) != null).toList();
    List<Member> whole = running.stream().filter(this::isWhole).toList();
    if (!running.isEmpty()) {
      Member best =
          best(whole.isEmpty() ? running : whole, peers.table().planned(vnode).getFirst());
      next = new Row(row.version() + 1, row.epoch() + 1, best, List.of(best));
    }
  }

  /** The most advanced; of equal ones the node that is preferred. */
  private Member best(List<Member> candidates, String preferred) {
    if (peers.rules().has(ClusterBug.ANY_MEMBER_TAKES_OVER)) {
      return candidates.getLast();
    }
    return Collections.max(
        candidates,
        Comparator.comparingLong(
                (Member member) -> isWhole(member) ? requireNonNull(answers.get(member)).last() : 0)
            .thenComparing(member -> member.node().equals(preferred)));
  }

  /** Whether the next row gives up members of the set, so that writes may be missing. */
  boolean isRecovery() {
    return row.epoch() > 0 && row.inSync().stream().filter(this::isWhole).count() < row.toFence();
  }

  boolean opensEmpty() {
    return next != null && !isWhole(next.primary());
  }
}
