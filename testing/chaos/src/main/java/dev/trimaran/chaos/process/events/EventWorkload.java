package dev.trimaran.chaos.process.events;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.chaos.process.run.ReportLines;
import dev.trimaran.chaos.process.run.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The workload of the event store. It checks that every member holds each acknowledged event once
 * and in order, and that the subscribers and the consumer group have received all events.
 */
public final class EventWorkload implements Workload {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final ClusterUnderTest cluster;
  private final OutageMeter meter = new OutageMeter();
  private final EventLoad load;

  /**
   * Creates the clients without starting them.
   *
   * @param pause the pause of each writer after an acknowledgment
   */
  public EventWorkload(ClusterUnderTest cluster, Duration pause, long seed) {
    this.cluster = cluster;
    this.load = new EventLoad(cluster::eventEndpoints, cluster::connector, meter, pause, seed);
  }

  @Override
  public String name() {
    return "events";
  }

  @Override
  public List<OutageMeter> meters() {
    return List.of(meter);
  }

  @Override
  public void start() throws InterruptedException {
    load.start(TIMEOUT);
  }

  @Override
  public void connectorChanged() {
    load.reconnect();
  }

  @Override
  public void stop() {
    load.stop();
  }

  @Override
  public Findings checkNodes() throws InterruptedException {
    load.stopWriting(TIMEOUT);
    List<ReplicaEvents> nodes = cluster.members().stream().map(ReplicaEvents::read).toList();
    Map<String, Ledger.EventLocation> places = nodes.getFirst().places();
    load.awaitSubscribers(places.values(), TIMEOUT);
    load.awaitAcknowledgments(load.ledger().acknowledged().keySet(), TIMEOUT);
    List<String> violations = new ArrayList<>(EventChecker.checkNodes(nodes, load.ledger()));
    for (Subscriber subscriber : load.subscribers()) {
      violations.addAll(
          EventChecker.checkSubscriber(subscriber.scope(), subscriber.received(), places));
    }
    violations.addAll(EventChecker.checkGroup(load.replies(), load.ledger()));
    return Findings.violated(violations);
  }

  /** Returns the number of acknowledged events. */
  public int acknowledged() {
    return load.ledger().acknowledged().size();
  }

  List<Duration> outages() {
    return meter.outages();
  }

  /** Adds the statistics of the subscribers and of the consumer group to a report. */
  void reportSubscriptions(ReportLines report) {
    ConsumerReplies replies = load.replies();
    report.add(
        "subscriptions",
        "%d subscribers, which connected %d times in total",
        load.subscribers().size(),
        load.subscribers().stream().mapToInt(Subscriber::calls).sum());
    report.add(
        "group",
        "%d acks, %d retries, %d parked, %d ignored",
        replies.count(ConsumerReplies.ConsumerReply.ACK),
        replies.count(ConsumerReplies.ConsumerReply.RETRY),
        replies.count(ConsumerReplies.ConsumerReply.PARK),
        replies.count(ConsumerReplies.ConsumerReply.SILENCE));
  }

  @Override
  public void close() {
    load.close();
  }
}
