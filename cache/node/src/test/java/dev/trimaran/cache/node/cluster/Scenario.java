package dev.trimaran.cache.node.cluster;

import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A simulated cluster of three nodes for a scripted test. */
final class Scenario {

  final Simulation simulation = new Simulation(1);
  final SimulatedCluster cluster;

  Scenario(SimulatedCluster.Shape shape) {
    cluster = new SimulatedCluster(simulation, shape, 3);
  }

  Scenario(int shards) {
    this(SimulatedCluster.Shape.defaults(shards));
  }

  String primary(String key) {
    return cluster.row(key).primary().node();
  }

  String copy(String key) {
    return cluster.row(key).inSync().stream()
        .map(Member::node)
        .filter(name -> !name.equals(primary(key)))
        .findFirst()
        .orElseThrow();
  }

  /** A node that does not hold the key. */
  String other(String key) {
    List<String> holders = cluster.row(key).inSync().stream().map(Member::node).toList();
    return cluster.running.keySet().stream()
        .filter(name -> !holders.contains(name))
        .findFirst()
        .orElseThrow();
  }

  SimulatedClient at(String name) {
    return cluster.connect(name);
  }

  /** Sends requests one after the other, and returns the last reply. */
  String ask(SimulatedClient client, String... requests) {
    return Arrays.stream(requests).map(request -> cluster.ask(client, request)).toList().getLast();
  }

  /** Sends a request, and returns the list that will get its reply. */
  List<String> begin(SimulatedClient client, String request) {
    List<String> reply = new ArrayList<>();
    client.ask(request, reply::add);
    run(20);
    return reply;
  }

  void run(long ms) {
    simulation.run(Duration.ofMillis(ms));
  }

  void pause(String name) {
    cluster.pause(name);
  }

  void resume(String name) {
    cluster.resume(name);
  }

  void isolate(String name) {
    cluster.table.away.add(name);
    simulation.network().isolate(SimulatedCluster.id(name));
  }
}
