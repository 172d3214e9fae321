package dev.trimaran.chaos.process.mixed;

import static java.util.stream.Collectors.joining;

import dev.trimaran.chaos.process.cluster.CacheProbe;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.mixed.Step.Change;
import dev.trimaran.chaos.process.mixed.Step.Target;
import dev.trimaran.chaos.process.run.Downtime;
import dev.trimaran.chaos.process.run.Impact;
import dev.trimaran.chaos.process.run.Nemesis;
import dev.trimaran.chaos.process.run.ReportLines;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Applies the steps of a schedule to a cluster, and logs each action and its effect. */
final class StepRunner {

  private final ClusterUnderTest cluster;
  private final List<String> cacheKeys;
  private final Downtime downtime;
  private final Consumer<String> log;

  /** The initial number of members, and the number after each addition or removal. */
  private final List<Integer> sizes = new ArrayList<>();

  private int replacements;
  private int faultsDuringChanges;

  StepRunner(
      ClusterUnderTest cluster, List<String> cacheKeys, Downtime downtime, Consumer<String> log) {
    this.cluster = cluster;
    this.cacheKeys = cacheKeys;
    this.downtime = downtime;
    this.log = log;
    sizes.add(cluster.members().size());
  }

  /** Runs a step, and waits until the cluster and its clients have recovered. */
  void run(Nemesis nemesis, Step step) throws IOException, InterruptedException {
    List<Node> changing = new ArrayList<>();
    for (int i = 0; i < step.count(); i++) {
      changing.addAll(beginChange(nemesis, step.change(), i == 0 ? step.departing() : Target.ANY));
    }
    FaultKind fault = step.fault();
    if (fault == null) {
      log.accept("  longest pause: " + describe(nemesis.awaitRecovery()));
    } else {
      if (step.change() == Change.ADD || step.change() == Change.REPLACE) {
        // Otherwise the fault would usually be over before the new node's JVM has started.
        cluster.awaitStarted(changing.getFirst());
      }
      Thread.sleep(step.delay());
      inject(nemesis, fault, step.victim(), changing);
    }
    switch (step.change()) {
      case ADD, REMOVE -> sizes.add(cluster.members().size());
      case REPLACE -> replacements++;
      case NONE -> {}
    }
  }

  /** Begins a membership change, and returns the nodes that join or leave, in that order. */
  private List<Node> beginChange(Nemesis nemesis, Change change, Target departing)
      throws IOException, InterruptedException {
    return switch (change) {
      case NONE -> List.of();
      case ADD -> {
        Node added = cluster.addMember(null);
        log.accept("add " + added);
        yield List.of(added);
      }
      case REMOVE -> {
        Node removed = select(nemesis, departing, List.of());
        log.accept("remove " + removed + " (" + departing.title() + ")");
        cluster.remove(removed);
        yield List.of(removed);
      }
      case REPLACE -> {
        Node removed = select(nemesis, departing, List.of());
        Node added = cluster.addMember(removed);
        log.accept("replace " + removed + " (" + departing.title() + ") with " + added);
        yield List.of(added, removed);
      }
    };
  }

  private void inject(Nemesis nemesis, FaultKind fault, Target target, List<Node> changing)
      throws IOException, InterruptedException {
    cluster.awaitRedundancy();
    Node victim = select(nemesis, target, changing);
    if (!victim.process().isAlive()) {
      // The selected node has already completed its removal.
      inject(nemesis, fault, Target.ANY, changing);
      return;
    }
    boolean overlaps = !changing.isEmpty() && cluster.isChanging();
    faultsDuringChanges += overlaps ? 1 : 0;
    log.accept(
        "%s %s (%s)%s"
            .formatted(
                fault.title(), victim, target.title(), overlaps ? " during the change" : ""));
    Impact impact = nemesis.inject(fault, victim, downtime);
    log.accept("  outage: " + describe(impact.outages()));
    log.accept("  longest pause during recovery: " + describe(impact.stalls()));
  }

  private Node select(Nemesis nemesis, Target target, List<Node> changing)
      throws IOException, InterruptedException {
    cluster.requireRunning();
    return switch (target) {
      case KV_LEADER -> cluster.awaitLeader(Role.KV);
      case EVENTS_LEADER -> cluster.awaitLeader(Role.EVENTS);
      case CACHE_CONTROLLER -> cluster.awaitLeader(Role.CACHE);
      case CACHE_PRIMARY -> CacheProbe.replicas(cluster, nemesis.pick(cacheKeys)).getFirst();
      case ANY -> nemesis.pick(cluster.members());
      case OLDEST -> cluster.members().getFirst();
      case CHANGING -> nemesis.pick(changing);
    };
  }

  int faultsDuringChanges() {
    return faultsDuringChanges;
  }

  /** Describes the completed membership changes. */
  String describeChanges() {
    return "%s nodes, %s replaced; at the end: %s"
        .formatted(
            sizes.stream().map(String::valueOf).collect(joining(" -> ")),
            replacements,
            cluster.members().stream().map(Node::name).collect(joining(", ")));
  }

  /** Formats one duration for each workload. */
  static String describe(Map<String, Duration> times) {
    return times.entrySet().stream()
        .map(time -> time.getKey() + " " + ReportLines.millis(time.getValue()))
        .collect(joining(", "));
  }
}
