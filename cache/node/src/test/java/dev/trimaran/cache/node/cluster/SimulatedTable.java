package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A model of the Raft group that stores the ownership table. Like the real group, it may commit
 * commands late or never, notify voters late, and leave a partitioned leader believing that it
 * leads.
 */
final class SimulatedTable {

  private final SimulatedCluster cluster;
  private final Randomness random;

  /** The voters that are partitioned from the others, or paused. */
  final Set<String> away = new TreeSet<>();

  /** The voters whose Raft log is out of space. They reject proposals and step down as leader. */
  final Set<String> full = new TreeSet<>();

  /** The probability that a command is lost, and also that it is delayed by seconds. */
  double mishaps;

  /** Selects further commands that are lost. */
  Predicate<byte[]> loses = command -> false;

  OwnershipTable now = OwnershipTable.EMPTY;
  private final Map<SimulatedCache, Long> told = new HashMap<>();
  private final Map<SimulatedCache, TableGroup.Listener> listeners = new HashMap<>();
  private final Set<SimulatedCache> believeToLead = new HashSet<>();
  private @Nullable SimulatedCache leader;
  private int voters;

  SimulatedTable(SimulatedCluster cluster) {
    this.cluster = cluster;
    voters = cluster.voters;
    random = cluster.simulation.randomness();
    elect();
  }

  /** Returns the port through which a voter reaches the group. */
  TableGroup group(SimulatedCache voter) {
    return new TableGroup() {
      @Override
      public void listen(Listener listener) {
        listeners.put(voter, listener);
      }

      @Override
      public void propose(byte[] command) {
        SimulatedTable.this.propose(voter.name, command);
      }

      @Override
      public boolean needsRelay(byte[] command) {
        return full.contains(voter.name);
      }
    };
  }

  private TableGroup.Listener listener(SimulatedCache voter) {
    return Objects.requireNonNull(listeners.get(voter));
  }

  private List<SimulatedCache> majority() {
    List<SimulatedCache> present =
        cluster.running.values().stream()
            .filter(cache -> listeners.containsKey(cache) && !away.contains(cache.name))
            .toList();
    return present.size() > voters / 2 ? present : List.of();
  }

  private void elect() {
    List<SimulatedCache> present = majority();
    List<SimulatedCache> eligible =
        present.stream().filter(voter -> !full.contains(voter.name)).toList();
    if (!eligible.contains(Objects.requireNonNullElse(leader, this))) {
      leader = eligible.isEmpty() ? null : eligible.get(random.nextInt(eligible.size()));
    }
    for (SimulatedCache voter : present) {
      boolean leads = voter == leader;
      if (leads ? believeToLead.add(voter) : believeToLead.remove(voter)) {
        listener(voter).leads(leads);
      }
    }
    tell();
    cluster.simulation.at(
        Duration.ofMillis(cluster.shape.rules().timeoutMs() * 2 / 5), this::elect);
  }

  private void tell() {
    OwnershipTable table = now;
    for (SimulatedCache voter : majority()) {
      if (!Objects.equals(told.put(voter, table.version()), table.version())) {
        cluster.simulation.at(delay(), () -> listener(voter).changed(table));
      }
    }
  }

  private Duration delay() {
    return Duration.ofMillis(1 + random.nextInt(random.nextDouble() < mishaps ? 3000 : 5));
  }

  void propose(String voter, byte[] bytes) {
    if (!loses.test(bytes)
        && leader != null
        && majority().contains(leader)
        && !away.contains(voter)
        && !full.contains(voter)
        && random.nextDouble() >= mishaps) {
      cluster.simulation.at(delay(), () -> commit(bytes));
    }
  }

  /** Models a group whose other voters store no data and never fail. */
  void survivesWithOneVoter() {
    voters = 1;
  }

  /** Continues from the table that the survivor had, with the survivor as the only voter. */
  void recover(OwnershipTable stored, String survivor) {
    voters = 1;
    now = stored;
    commit(TableCodec.encode(new TableCommand.Recover(survivor)));
  }

  private void commit(byte[] bytes) {
    OwnershipTable before = now;
    try {
      now = before.apply(TableCodec.decodeCommand(bytes));
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
    if (now != before) {
      cluster.tableChanged(before, now);
      tell();
    }
  }
}
