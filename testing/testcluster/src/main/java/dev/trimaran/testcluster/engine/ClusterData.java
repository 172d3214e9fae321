package dev.trimaran.testcluster.engine;

import dev.trimaran.testcluster.spi.Engine;
import java.util.List;
import java.util.stream.IntStream;

/** One snapshot for each system of a cluster. */
record ClusterData(List<ServerSet> systems, List<Snapshot> snapshots) implements Engine.Data {

  static ClusterData capture(List<ServerSet> systems, Deadline deadline) {
    return new ClusterData(systems, systems.stream().map(each -> each.capture(deadline)).toList());
  }

  void restore(Deadline deadline) {
    snapshots.forEach(snapshot -> snapshot.restore(deadline));
  }

  @Override
  public Engine.Data withChanges(Engine.Data before, Engine.Data after) {
    List<Snapshot> earlier = ((ClusterData) before).snapshots;
    List<Snapshot> later = ((ClusterData) after).snapshots;
    return new ClusterData(
        systems,
        IntStream.range(0, snapshots.size())
            .mapToObj(i -> snapshots.get(i).withChanges(earlier.get(i), later.get(i)))
            .toList());
  }
}
