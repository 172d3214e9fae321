package dev.trimaran.chaos.process.overload;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.chaos.process.run.ReportLines;
import dev.trimaran.chaos.process.run.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.Consumer;

/** The overload itself. The seed determines the shapes and the target node of each wave. */
final class Waves implements Workload {

  /** Stalled readers stay for several waves, so that a node has time to disconnect them. */
  private static final int WAVES_PER_STALL = 4;

  /** A slow machine gets up to this many waves to reach the limit of every store. */
  private static final int MAX_REQUIRED_WAVES = 20;

  /** A load with its counts, and the shapes that are left in its current round. */
  private record Lane(Load load, Tally tally, List<Load.Shape> remaining) {}

  private final ClusterUnderTest cluster;
  private final OverloadPlan plan;
  private final List<Lane> lanes;
  private final SplittableRandom random;
  private final List<Burst> active = new ArrayList<>();
  private final List<Burst> stalled = new ArrayList<>();
  private int count;

  Waves(ClusterUnderTest cluster, OverloadPlan plan, List<Load> loads) {
    this.cluster = cluster;
    this.plan = plan;
    this.lanes =
        loads.stream().map(load -> new Lane(load, new Tally(), new ArrayList<>())).toList();
    this.random = new SplittableRandom(plan.seed());
  }

  /** Sends waves for the planned time, and until each shape has been used. */
  void run(Consumer<String> progress) throws InterruptedException {
    long end = System.nanoTime() + plan.duration().toNanos();
    int round = lanes.stream().mapToInt(lane -> lane.load().shapes().size()).max().orElseThrow();
    while (System.nanoTime() - end < 0
        || count < round
        || (count < MAX_REQUIRED_WAVES && !checkNodes().ok())) {
      progress.accept(startWave());
      Thread.sleep(plan.wave());
      stopAll(active);
      cluster.requireRunning();
    }
    stop();
  }

  private String startWave() throws InterruptedException {
    List<Node> nodes = cluster.members();
    Node node = nodes.get(random.nextInt(nodes.size()));
    count++;
    var description = new StringJoiner(", ", "wave " + count + " on " + node + ": ", "");
    for (Lane lane : lanes) {
      if (lane.remaining().isEmpty()) {
        lane.remaining().addAll(lane.load().shapes());
      }
      Load.Shape shape = lane.remaining().remove(random.nextInt(lane.remaining().size()));
      description.add(lane.load().name() + " " + shape.name());
      active.add(new Burst(node, lane.tally(), random.split()));
      if (lane.load() instanceof Store store) {
        active.getLast().start(1, 1, _ -> store.freeSpace(node));
      }
      shape.start().accept(active.getLast());
    }
    if (count % WAVES_PER_STALL == 2) {
      stopAll(stalled);
      description.add("stalled readers");
      for (Lane lane : lanes) {
        stalled.add(new Burst(node, lane.tally(), random.split()));
        lane.load().stall(stalled.getLast());
      }
    }
    return description.toString();
  }

  private static void stopAll(List<Burst> bursts) throws InterruptedException {
    while (!bursts.isEmpty()) {
      bursts.removeLast().stop();
    }
  }

  @Override
  public String name() {
    return "load";
  }

  @Override
  public List<OutageMeter> meters() {
    return List.of();
  }

  @Override
  public void start() {}

  @Override
  public void stop() throws InterruptedException {
    stopAll(active);
    stopAll(stalled);
  }

  /** A run proves nothing about a store that never reached a limit. */
  @Override
  public Findings checkNodes() {
    Findings findings = Findings.NONE;
    for (Lane lane : lanes) {
      String name = lane.load().name();
      if (!lane.tally().hasReplies()) {
        findings = findings.plus(Findings.violated(List.of(name + " answered no request")));
      } else if (lane.load() instanceof Store && !lane.tally().hasRejections()) {
        findings = findings.plus(Findings.inconclusive(name + " was never overloaded"));
      }
    }
    return findings;
  }

  void report(ReportLines report) {
    report.add("load", "%d waves", count);
    lanes.forEach(lane -> report.add("", "%s: %s", lane.load().name(), lane.tally()));
  }

  @Override
  public void saveHistory(Path directory) throws IOException {
    for (Lane lane : lanes) {
      Files.write(
          directory.resolve(lane.load().name() + "-load-errors.txt"), lane.tally().errors());
    }
  }

  @Override
  public void close() {}
}
