package dev.trimaran.raft.node.membership.runtime;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.node.membership.rules.ListChanges;
import dev.trimaran.raft.node.membership.rules.NodeReport;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Determines whether this node is ready to vote, and exchanges probes with the other members. */
final class LocalMember {

  /** The first byte of a probe. A plain probe is answered at once. */
  private static final byte PLAIN = 1;

  /** The first byte of a probe that also checks whether the node has caught up. */
  private static final byte READINESS = 2;

  /** The first byte of a probe whose answer has the wall clock as its only attribute. */
  private static final byte CLOCK = 3;

  private static final String CLOCK_ATTRIBUTE = "trimaran.clock";

  private static final int MAX_ATTRIBUTE_CHARACTERS = 4096;

  private final MemberSettings settings;
  private final LocalGroups groups;
  private final MemberLoop loop;
  private final Clock clock;
  private final Set<Long> allGroups;
  private final List<Function<ClusterMember, @Nullable String>> gates =
      new CopyOnWriteArrayList<>();
  private volatile Map<String, String> attributes = Map.of();

  LocalMember(MemberSettings settings, LocalGroups groups, MemberLoop loop, Clock clock) {
    this.clock = clock;
    this.settings = settings;
    this.groups = groups;
    this.loop = loop;
    this.allGroups = new TreeSet<>(settings.groups());
    allGroups.add(MemberList.GROUP);
  }

  /** Returns the groups that this node runs, including the list's own group. */
  Set<Long> allGroups() {
    return allGroups;
  }

  synchronized void setAttribute(String name, String value) {
    Map<String, String> next = new TreeMap<>(attributes);
    next.put(name, value);
    Checks.argument(
        next.entrySet().stream()
                .mapToLong(each -> each.getKey().length() + each.getValue().length())
                .sum()
            <= MAX_ATTRIBUTE_CHARACTERS,
        "a node's attributes must not exceed " + MAX_ATTRIBUTE_CHARACTERS + " characters");
    attributes = next;
  }

  void addGate(Function<ClusterMember, @Nullable String> gate) {
    gates.add(gate);
  }

  /** Returns the reason of the first gate that holds the member back, or an empty string. */
  String gate(ClusterMember member) {
    for (Function<ClusterMember, @Nullable String> gate : gates) {
      String reason = gate.apply(member);
      if (reason != null) {
        return reason.isEmpty() ? "a condition of the application" : reason;
      }
    }
    return "";
  }

  /** Returns whether this node has reported, runs the cluster's groups and is held by no gate. */
  boolean mayVote(MemberList list) {
    return allGroups.equals(list.requiredGroups())
        && list.member(settings.self())
            .filter(self -> self.hasStarted() && self.groups().equals(settings.groups()))
            .isPresent()
        && waitsFor(list).isEmpty();
  }

  private String waitsFor(MemberList list) {
    if (!ListChanges.isNameFree(list, settings.self(), settings.name())) {
      return "a unique name, because another member is named " + settings.name();
    }
    return list.member(settings.self())
        .filter(self -> self.isActive() && self.state() != ClusterMember.State.VOTER)
        .map(this::gate)
        .orElse("");
  }

  /**
   * Returns whether a linearizable read of every group completes within an election timeout. The
   * node has then applied nearly the whole log, so its vote will not delay commits (Raft
   * dissertation, section 4.2.1).
   */
  CompletableFuture<Boolean> isCaughtUp() {
    List<CompletableFuture<Long>> reads = new ArrayList<>();
    for (long id : allGroups) {
      LocalGroups.Group group = groups.group(id);
      if (group == null) {
        return completedFuture(false);
      }
      reads.add(group.readIndex());
    }
    CompletableFuture<Boolean> inTime =
        loop.resume(CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new)))
            .handle((result, failure) -> failure == null);
    loop.schedule(settings.electionTimeout(), () -> inTime.complete(false));
    return inTime;
  }

  /** Answers a probe from a member. */
  CompletableFuture<byte[]> answer(MemberList list, byte[] probe) {
    if (probe.length > 0 && probe[0] == CLOCK) {
      var time = Map.of(CLOCK_ATTRIBUTE, Long.toString(clock.currentTimeMillis()));
      return completedFuture(new NodeReport(Map.of(), "", false, time).encode());
    }
    boolean check = probe.length > 0 && probe[0] == READINESS && mayVote(list);
    return (check ? isCaughtUp() : completedFuture(false))
        .thenApply(
            caughtUp -> new NodeReport(positions(), waitsFor(list), caughtUp, attributes).encode());
  }

  /** Returns the reports of those members that answer within an election timeout. */
  CompletableFuture<Map<NodeId, NodeReport>> probe(Collection<NodeId> members) {
    return probe(members, PLAIN, settings.electionTimeout());
  }

  private CompletableFuture<Map<NodeId, NodeReport>> probe(
      Collection<NodeId> members, byte kind, Duration timeout) {
    Map<NodeId, NodeReport> reports = new TreeMap<>();
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (NodeId member : members) {
      answers.add(
          loop.resume(groups.ask(member, new byte[] {kind}, timeout))
              .thenAccept(answer -> reports.put(member, NodeReport.decode(answer))));
    }
    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
        .handle((result, failure) -> reports);
  }

  /** Reads the other voters' clocks. */
  CompletableFuture<Map<NodeId, Long>> clocks(MemberList list) {
    Set<NodeId> peers = new TreeSet<>(list.voters());
    peers.remove(settings.self());
    return probe(peers, CLOCK, settings.electionTimeout())
        .thenApply(reports -> {
          Map<NodeId, Long> clocks = new TreeMap<>();
          reports.forEach((peer, report) -> {
            String time = report.attributes().get(CLOCK_ATTRIBUTE);
            if (time != null) {
              clocks.put(peer, Long.valueOf(time));
            }
          });
          return clocks;
        });
  }

  /** Returns whether a member answers a clock probe with a time, or fails if it does not answer. */
  CompletableFuture<Boolean> reportsClock(NodeId member) {
    return loop.resume(groups.ask(member, new byte[] {CLOCK}, settings.electionTimeout()))
        .thenApply(answer -> NodeReport.decode(answer).attributes().containsKey(CLOCK_ATTRIBUTE));
  }

  /** Asks a learner whether it has caught up, and asks this node for comparison. */
  CompletableFuture<Map<NodeId, NodeReport>> probeReadiness(NodeId learner) {
    return probe(List.of(learner), READINESS, settings.electionTimeout().multipliedBy(2))
        .thenApply(reports -> {
          reports.putIfAbsent(settings.self(), new NodeReport(positions(), "", false, attributes));
          return reports;
        });
  }

  private Map<Long, NodeReport.Position> positions() {
    Map<Long, NodeReport.Position> positions = new TreeMap<>();
    for (long id : allGroups) {
      LocalGroups.Group group = groups.group(id);
      if (group != null) {
        positions.put(id, new NodeReport.Position(group.applied(), group.view().committed()));
      }
    }
    return positions;
  }
}
