package dev.trimaran.chaos.process.events;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.workload.OutageMeter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A fault test of the event store. It starts a cluster and its clients, injects faults, kills all
 * nodes, and checks the results.
 */
public final class EventRun {

  private static final Duration QUIET_PERIOD = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final EventPlan plan;
  private final OutageMeter meter = new OutageMeter();
  private final List<String> violations = new ArrayList<>();

  private EventRun(EventPlan plan) {
    this.plan = plan;
  }

  /** Runs {@code plan} and stops all of its processes afterwards. */
  public static EventReport run(EventPlan plan) throws IOException, InterruptedException {
    return new EventRun(plan).run();
  }

  private EventReport run() throws IOException, InterruptedException {
    try (ClusterUnderTest cluster =
            ClusterUnderTest.start(plan.program(), EventPlan.NODES, plan.directory());
        EventFaultInjector faults = new EventFaultInjector(cluster, meter);
        EventLoad load =
            new EventLoad(EventFaultInjector.seeds(cluster), meter, plan.pause(), plan.seed())) {
      try {
        injectFaults(faults, load);
        check(cluster, load);
      } catch (UnavailableException e) {
        violations.add(String.valueOf(e.getMessage()));
      }
      List<String> statistics = statistics(faults, load);
      load.close();
      cluster.close();
      Path kept = null;
      if (violations.isEmpty() && !plan.keep()) {
        cluster.deleteFiles();
      } else {
        kept = cluster.directory();
      }
      int acknowledged = load.ledger().acknowledged().size();
      return new EventReport(statistics, acknowledged, meter.outages(), violations, kept);
    }
  }

  private void injectFaults(EventFaultInjector faults, EventLoad load)
      throws IOException, InterruptedException {
    faults.awaitReady();
    load.start(TIMEOUT);
    Thread.sleep(QUIET_PERIOD);
    long end = System.nanoTime() + plan.duration().toNanos();
    while (System.nanoTime() - end < 0) {
      long next = System.nanoTime() + plan.every().toNanos();
      faults.injectFault();
      Thread.sleep(Duration.ofNanos(Math.max(0, next - System.nanoTime())));
    }
    faults.killAll();
    Thread.sleep(QUIET_PERIOD);
    load.stopWriting(TIMEOUT);
  }

  private void check(ClusterUnderTest cluster, EventLoad load) throws InterruptedException {
    List<ReplicaEvents> nodes = new ArrayList<>();
    for (ServerProcess server : cluster.servers()) {
      nodes.add(ReplicaEvents.read(server.member().name(), server.member().events()));
    }
    Map<String, Ledger.EventLocation> places = nodes.getFirst().places();
    load.awaitSubscribers(places.values(), TIMEOUT);
    load.awaitAcknowledgments(load.ledger().acknowledged().keySet(), TIMEOUT);
    violations.addAll(EventChecker.checkNodes(nodes, load.ledger()));
    for (Subscriber subscriber : load.subscribers()) {
      violations.addAll(
          EventChecker.checkSubscriber(subscriber.scope(), subscriber.received(), places));
    }
    violations.addAll(EventChecker.checkGroup(load.replies(), load.ledger()));
    if (places.isEmpty()) {
      violations.add("nothing was written: the run proves nothing");
    }
  }

  private List<String> statistics(EventFaultInjector faults, EventLoad load) {
    ConsumerReplies replies = load.replies();
    int calls = load.subscribers().stream().mapToInt(Subscriber::calls).sum();
    return List.of(
        String.format(
            Locale.ROOT,
            "events: %d %s nodes, %d s, seed %d",
            EventPlan.NODES,
            plan.program().name(),
            plan.duration().toSeconds(),
            plan.seed()),
        String.format(
            Locale.ROOT,
            "faults         %d leaders killed, %d followers wiped and rejoined, then all nodes"
                + " killed",
            faults.leadersKilled(),
            faults.wiped()),
        String.format(
            Locale.ROOT,
            "appends        %d events acknowledged%s",
            load.ledger().acknowledged().size(),
            violations.isEmpty() ? ", all on every node, once and in order" : ""),
        String.format(
            Locale.ROOT,
            "subscriptions  %d subscribers, which connected %d times in total",
            load.subscribers().size(),
            calls),
        String.format(
            Locale.ROOT,
            "group          %d acks, %d retries, %d parked, %d ignored",
            replies.count(ConsumerReplies.ConsumerReply.ACK),
            replies.count(ConsumerReplies.ConsumerReply.RETRY),
            replies.count(ConsumerReplies.ConsumerReply.PARK),
            replies.count(ConsumerReplies.ConsumerReply.SILENCE)));
  }
}
