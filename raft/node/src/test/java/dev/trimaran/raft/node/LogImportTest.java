package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new cluster that begins with the log of another one. */
class LogImportTest {

  private static final NodeId OLD = new NodeId(9);
  private static final Set<NodeId> VOTERS = Set.of(new NodeId(1), new NodeId(2), new NodeId(3));
  private static final int COMMANDS = 300;
  private static final Duration SOON = Duration.ofSeconds(20);

  private final Simulation simulation = new Simulation(1);
  private final Map<NodeId, RaftGroups> groups = new TreeMap<>();

  private static RaftNodeConfig config(NodeId self, long cluster, Set<NodeId> voters) {
    return RaftNodeConfig.of(self, cluster, voters)
        .withGroup(2)
        .withRetention(Retention.KEEP)
        .withLimits(
            new NodeLimits(
                4096, 1000, 1000, 5000, 5000, 4096, Duration.ofSeconds(5), Duration.ofSeconds(2)))
        .withWal(new WalConfig(64 << 10, 16 << 10, 1, 0));
  }

  private RaftNode start(RaftNodeConfig config, DigestMachine machine) throws IOException {
    RaftGroups opened = RaftGroups.open(simulation.world(config.self()));
    groups.put(config.self(), opened);
    return opened.start(config, machine);
  }

  private static byte[] command(int number) {
    byte[] command = new byte[700];
    command[number % 700] = (byte) (1 + number % 100);
    return command;
  }

  /** Runs the commands on {@code machine} in the source cluster, and returns that cluster's log. */
  private List<Entry> written(DigestMachine machine) throws IOException {
    RaftNode node = start(config(OLD, 7, Set.of(OLD)), machine);
    for (int i = 0; i < COMMANDS; i++) {
      CompletableFuture<?> future = node.propose(command(i));
      assertThat(simulation.runUntil(future::isDone, SOON)).isTrue();
    }
    List<Entry> all = new ArrayList<>();
    while (all.size() < node.log().lastIndex()) {
      all.addAll(node.log().read(all.size() + 1, 1000, 1 << 20));
    }
    return all;
  }

  private static EntrySource pages(List<Entry> entries) {
    Iterator<Entry> left = entries.iterator();
    return () -> {
      List<Entry> page = new ArrayList<>();
      while (left.hasNext() && page.size() < 20) {
        page.add(left.next());
      }
      return page;
    };
  }

  private CompletableFuture<Long> give(NodeId self, List<Entry> entries) throws IOException {
    CompletableFuture<Long> done =
        RaftGroups.importLog(
            simulation.world(self), config(self, 8, VOTERS), new DigestMachine(), pages(entries));
    assertThat(simulation.runUntil(done::isDone, SOON)).isTrue();
    return done;
  }

  @Test
  void aNewClusterContinuesFromAnImportedLog() throws IOException {
    DigestMachine old = new DigestMachine();
    List<Entry> entries = new ArrayList<>(written(old));
    // The new cluster must not adopt the old cluster's members.
    byte[] members = ConfigurationCodec.encode(Configuration.of(Set.of(OLD)));
    Entry last = entries.getLast();
    entries.add(new Entry(last.index() + 1, last.term(), EntryKind.CONFIGURATION, members));
    Map<NodeId, DigestMachine> machines = new TreeMap<>();
    List<RaftNode> nodes = new ArrayList<>();
    for (NodeId voter : VOTERS) {
      assertThat(give(voter, entries)).isCompletedWithValue((long) entries.size());
      simulation.crash(voter);
    }
    for (NodeId voter : VOTERS) {
      DigestMachine machine = new DigestMachine();
      machines.put(voter, machine);
      nodes.add(start(config(voter, 8, VOTERS), machine));
      assertThat(machine.digest()).as("from the checkpoint").isEqualTo(old.digest());
    }
    assertThat(
            simulation.runUntil(
                () -> nodes.stream().anyMatch(node -> node.view().role() == Role.LEADER), SOON))
        .isTrue();
    CompletableFuture<?> more = nodes.getFirst().propose(command(COMMANDS));
    assertThat(simulation.runUntil(more::isDone, SOON)).isTrue();
    assertThat(more).isCompleted();
    assertThat(
            simulation.runUntil(
                () -> machines.values().stream().allMatch(one -> one.count() == COMMANDS + 1),
                SOON))
        .isTrue();
    for (RaftNode node : nodes) {
      List<Entry> page = node.log().read(1, 1, 1);
      assertThat(page.getFirst().term()).isEqualTo(entries.getFirst().term());
      assertThat(node.log().read(last.index()).data()).isEqualTo(last.data());
      assertThat(node.log().read(last.index() + 1).kind()).isEqualTo(EntryKind.NOOP);
    }
    assertThat(simulation.failures().all()).isEmpty();
  }

  @Test
  @Tag("slow")
  void theLogOfANodeWithoutPeersIsReadWhileItIsStopped() throws IOException {
    List<Entry> entries = written(new DigestMachine());
    simulation.crash(OLD);
    EntrySource stored =
        RaftGroups.exportLog(simulation.world(OLD).disk(), config(OLD, 7, Set.of(OLD)));
    List<Entry> read = new ArrayList<>();
    for (List<Entry> page = stored.next(); !page.isEmpty(); page = stored.next()) {
      read.addAll(page);
    }
    assertThat(read).usingRecursiveComparison().isEqualTo(entries);
  }

  @Test
  void rejectsAnImportIntoAnExistingLogOrWithAGap() throws IOException {
    List<Entry> entries = written(new DigestMachine());
    NodeId first = VOTERS.iterator().next();
    List<Entry> gap = new ArrayList<>(entries);
    gap.remove(100);
    assertThat(give(first, gap))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .havingRootCause()
        .withMessageContaining("entry 102 of term 1 cannot follow entry 100");
    assertThatThrownBy(() -> give(first, entries))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("already has a log here");
  }

  @Test
  void abortsAnImportWhenTheDiskIsFull() throws IOException {
    List<Entry> entries = written(new DigestMachine());
    NodeId first = VOTERS.iterator().next();
    simulation.disk(first).settings(DiskSettings.HEALTHY.withCapacity(130 << 10));
    assertThat(give(first, entries))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .havingRootCause()
        .withMessageContaining("free space on it");
  }
}
