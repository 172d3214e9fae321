package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.model.Input;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Stands for the table's Raft group, with all that one may do: it takes commands late, twice or
 * never, tells voters late, and leaves a leader that was cut off in its belief.
 */
final class SimulatedTable {

  private static final Duration ELECTION = Duration.ofMillis(400);

  private final SimulatedCluster cluster;
  private final Randomness random;

  /** The voters that are cut off from the others, or paused. */
  final Set<String> away = new TreeSet<>();

  /** How likely a command is to be lost, and as likely to come seconds late. */
  double mishaps;

  OwnershipTable now = OwnershipTable.EMPTY;
  private final Map<SimulatedCache, Long> told = new HashMap<>();
  private final Set<SimulatedCache> believeToLead = new HashSet<>();
  private @Nullable SimulatedCache leader;

  SimulatedTable(SimulatedCluster cluster) {
    this.cluster = cluster;
    random = cluster.simulation.randomness();
    elect();
  }

  private List<SimulatedCache> majority() {
    List<SimulatedCache> present =
        cluster.running.values().stream()
            .filter(cache -> SimulatedCluster.isVoter(cache.name) && !away.contains(cache.name))
            .toList();
    return present.size() > SimulatedCluster.VOTERS / 2 ? present : List.of();
  }

  private void elect() {
    List<SimulatedCache> present = majority();
    if (!present.contains(Objects.requireNonNullElse(leader, this))) {
      leader = present.isEmpty() ? null : present.get(random.nextInt(present.size()));
    }
    for (SimulatedCache voter : present) {
      boolean leads = voter == leader;
      if (leads ? believeToLead.add(voter) : believeToLead.remove(voter)) {
        voter.deliver(new Input.LeadershipChanged(leads));
      }
    }
    tell();
    cluster.simulation.at(ELECTION, this::elect);
  }

  private void tell() {
    OwnershipTable table = now;
    for (SimulatedCache voter : majority()) {
      if (!Objects.equals(told.put(voter, table.version()), table.version())) {
        cluster.simulation.at(delay(), () -> voter.deliver(new Input.TableChanged(table)));
      }
    }
  }

  private Duration delay() {
    return Duration.ofMillis(1 + random.nextInt(random.nextDouble() < mishaps ? 3000 : 5));
  }

  void propose(String voter, byte[] bytes) {
    if (leader != null
        && majority().contains(leader)
        && !away.contains(voter)
        && random.nextDouble() >= mishaps) {
      cluster.simulation.at(delay(), () -> commit(bytes));
    }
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
