package dev.trimaran.cache.cluster.failover;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.table.FailoverRecords;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Runs the {@link Failover}s and the {@link Planner} while this node leads the table's group. */
public final class Controller {

  /** How many failure timeouts a failover may take before its reason for waiting is reported. */
  private static final int REPORT_AFTER_TIMEOUTS = 2;

  /** How often per heartbeat interval lost fences and proposals are repeated. */
  private static final int RETRIES_PER_HEARTBEAT = 4;

  private final Peers peers;
  private final Consumer<TableCommand> proposals;
  private final IntPredicate isDead;
  private final Notices notices;
  private final Planner planner = new Planner();

  /** The running failovers by shard. Empty unless this node leads. */
  private final SortedMap<Integer, Failover> failovers = new TreeMap<>();

  /** When each bus address last refused a connection. */
  private final Map<String, Long> refusedMs = new HashMap<>();

  private boolean leads;
  private long leadsSinceMs;
  private boolean hasNews;
  private long actedMs;
  private List<String> reported = List.of();
  private long reportedMs;

  /**
   * @param isDead whether gossip considers the incarnation with this number dead
   */
  public Controller(
      Peers peers, Consumer<TableCommand> proposals, IntPredicate isDead, Notices notices) {
    this.peers = peers;
    this.proposals = proposals;
    this.isDead = isDead;
    this.notices = notices;
  }

  /** Sets whether this node leads the table's Raft group. */
  public void leads(boolean isLeader) {
    leads = isLeader;
    leadsSinceMs = peers.now();
    failovers.clear();
    hasNews = true;
  }

  public boolean leads() {
    return leads;
  }

  /** Returns whether there is no failover, report or plan to repeat. */
  public boolean isSettled() {
    return !leads
        || (failovers.isEmpty() && reported.isEmpty() && planner.isSettled(peers.table()));
  }

  /** Ends the failovers whose row has changed. */
  public void tableChanged() {
    failovers
        .values()
        .removeIf(each -> peers.table().row(each.shard()).version() != each.row().version());
    hasNews = true;
  }

  /** Notes that a bus address has refused a connection. */
  public void unreachable(String address) {
    refusedMs.put(address, peers.now());
  }

  private boolean refusesConnections(Peer peer) {
    Long lastMs = refusedMs.get(peer.facts().bus());
    return lastMs != null
        && peers.now() - lastMs < Failover.SHORT_WAIT_TIMEOUTS * peers.rules().timeoutMs();
  }

  /** Starts failovers for the primaries that a replica cannot reach. */
  public void missing(Message.Missing report) {
    for (Message.MissingPrimary each : report.primaries()) {
      if (leads && each.rowVersion() == peers.table().row(each.shard()).version()) {
        start(each.shard());
      }
    }
  }

  private void start(int shard) {
    if (!failovers.containsKey(shard)) {
      failovers.put(shard, new Failover(peers, shard, this::refusesConnections));
      hasNews = true;
    }
  }

  /** Handles the answer to a fence. */
  public void fenced(Peer from, Message.Fenced answer) {
    refusedMs.remove(from.facts().bus());
    for (Message.FencedReplica replica : answer.replicas()) {
      Failover failover = failovers.get(replica.shard());
      if (failover == null || failover.row().version() != replica.rowVersion()) {
        continue;
      }
      if (answer.loading()) {
        failover.loading(from.member());
      } else {
        hasNews |= failover.answered(from.member(), replica.complete(), replica.last());
      }
    }
  }

  /** Acts on new information, and periodically repeats messages that may have been lost. */
  public void flush() {
    boolean isRetryDue =
        !peers.isIdle()
            && peers.now() - actedMs >= peers.rules().heartbeatMs() / RETRIES_PER_HEARTBEAT;
    if (!leads || !peers.hasJoined() || !(hasNews || isRetryDue)) {
      return;
    }
    List<Row> rows = peers.table().rows();
    for (int shard = 0; shard < rows.size(); shard++) {
      if (hasFailedPrimary(rows.get(shard))) {
        start(shard);
      }
    }
    hasNews = false;
    actedMs = peers.now();
    long foundersTimeoutMs = Failover.LONG_WAIT_TIMEOUTS * peers.rules().timeoutMs();
    TableCommand plan = planner.next(peers.table(), actedMs - leadsSinceMs < foundersTimeoutMs);
    if (plan != null) {
      proposals.accept(plan);
    }
    if (!failovers.isEmpty()) {
      advance();
      proposeDecisions();
      peers.all().forEach(this::fence);
    }
    reportWaits();
  }

  /**
   * Detects the failed primaries that no replica reports, for example because all have restarted.
   */
  private boolean hasFailedPrimary(Row row) {
    Peer primary = peers.of(row.primary());
    if (primary == null) {
      return true;
    }
    int running = 0;
    for (Member member : row.inSync()) {
      running += peers.of(member) == null ? 0 : 1;
    }
    boolean lacksWitnesses = running < Row.quorum(row.inSync());
    if (lacksWitnesses) {
      primary.need(); // No replica may be left that pings the primary, and gossip is slower.
    }
    return primary.isLost() && (lacksWitnesses || isDead.test(primary.run()));
  }

  private void advance() {
    Map<Failover.Outcome, List<Integer>> decided = new EnumMap<>(Failover.Outcome.class);
    for (Failover failover : failovers.values()) {
      Failover.Decision decision = failover.advance() ? failover.decision() : null;
      if (decision != null) {
        decided.computeIfAbsent(decision.outcome(), _ -> new ArrayList<>()).add(failover.shard());
      }
    }
    decided.forEach((outcome, shards) -> log(outcome, Notices.ranges(shards)));
  }

  /** Only the new primary knows whether its files were current, so it warns if they were not. */
  private void log(Failover.Outcome outcome, String shards) {
    switch (outcome) {
      case INTACT -> {}
      case RESTORED ->
          notices.info(
              "shards " + shards + " reopen from a replica of their last in-sync replica set");
      case OUTDATED ->
          notices.warn(
              "too few in-sync replicas of shards "
                  + shards
                  + " remain; they reopen from the newest remaining replica, so more recent"
                  + " writes may be lost");
      case EMPTY ->
          notices.warn(
              "no replica of shards "
                  + shards
                  + " remains; their data is lost and they reopen empty");
    }
  }

  /**
   * A row that gives up data is proposed only after the table has recorded that. Otherwise a crash
   * of the controller between the two commands would let a returning node be overwritten.
   */
  private void proposeDecisions() {
    OwnershipTable table = peers.table();
    Map<String, List<FailoverRecords.Abandoned>> abandoned = new TreeMap<>();
    SortedMap<Integer, Row> rows = new TreeMap<>();
    SortedMap<Integer, Row> abandoning = new TreeMap<>();
    for (Failover failover : failovers.values()) {
      Failover.Decision decision = failover.decision();
      if (decision != null) {
        (decision.abandoned().isEmpty() ? rows : abandoning).put(failover.shard(), decision.next());
        FailoverRecords.Abandoned entry =
            new FailoverRecords.Abandoned(
                failover.shard(), decision.next().epoch(), decision.version());
        for (String node : decision.abandoned()) {
          abandoned.computeIfAbsent(node, _ -> new ArrayList<>()).add(entry);
        }
      }
    }
    TableCommand record = FailoverRecords.addAbandoned(table, abandoned);
    if (record == null) {
      rows.putAll(abandoning);
    } else {
      proposals.accept(record);
    }
    if (!rows.isEmpty()) {
      proposals.accept(new TableCommand.SetRows(rows));
    }
  }

  private void fence(Peer peer) {
    List<Message.NextEpoch> epochs =
        failovers.values().stream()
            .filter(each -> each.needsAnswerFrom(peer))
            .map(each ->
                new Message.NextEpoch(each.shard(), each.row().version(), each.row().epoch() + 1))
            .toList();
    if (!epochs.isEmpty()) {
      peer.need();
      peer.send(new Message.Fence(epochs));
    }
  }

  /** Tells all nodes, including this one, what the failovers are waiting for. */
  private void reportWaits() {
    if (peers.now() - reportedMs < peers.rules().heartbeatMs()) {
      return;
    }
    reportedMs = peers.now();
    Map<Wait, List<Integer>> shards = new LinkedHashMap<>();
    for (Failover failover : failovers.values()) {
      Wait wait = failover.waiting();
      if (wait != null && failover.hasWaited(REPORT_AFTER_TIMEOUTS)) {
        shards.computeIfAbsent(wait, _ -> new ArrayList<>()).add(failover.shard());
      }
    }
    if (shards.isEmpty() && reported.isEmpty()) {
      return;
    }
    reported = shards.entrySet().stream().map(e -> e.getKey().describe(e.getValue())).toList();
    for (Peer peer : peers.all()) {
      peer.send(new Message.FailoverWaits(reported));
    }
  }
}
