package dev.trimaran.chaos.process.events;

import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.run.OutageMeter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * The clients of an event store fault test: writers, catch-up subscribers and the consumers of a
 * persistent subscription group. Some writers and subscribers connect to the leader, and others to
 * a follower. Each subscriber reads {@code $all}, a filtered {@code $all}, or a single stream.
 */
final class EventLoad implements AutoCloseable {

  /** The name prefix of the workload's streams. */
  static final String STREAM_PREFIX = "load-";

  private static final int WRITERS = 6;
  private static final int CONSUMERS = 3;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration REPLAY_INTERVAL = Duration.ofSeconds(2);

  private final Supplier<List<String>> seeds;
  private final Supplier<Connector> connector;
  private final Ledger ledger = new Ledger();
  private final ConsumerReplies replies;
  private final List<Connection> connections = new ArrayList<>();
  private final List<Appender> appenders = new ArrayList<>();
  private final List<Subscriber> subscribers = new ArrayList<>();
  private final List<CompetingConsumer> groupConsumers = new ArrayList<>();
  private final List<Thread> writerThreads = new ArrayList<>();

  /**
   * Creates the clients without starting them.
   *
   * @param pause the pause of each writer after an acknowledgment
   */
  EventLoad(
      Supplier<List<String>> seeds,
      Supplier<Connector> connector,
      OutageMeter meter,
      Duration pause,
      long seed) {
    this.connector = connector;
    this.seeds = seeds;
    SplittableRandom random = new SplittableRandom(seed);
    this.replies = new ConsumerReplies(random.split());
    for (int i = 0; i < WRITERS; i++) {
      Connection connection = connection(preference(i));
      var pace = new Appender.Pace(pause, random.split());
      appenders.add(new Appender(STREAM_PREFIX + i, connection, ledger, meter, pace));
    }
    for (Connection.Preference preference : Connection.Preference.values()) {
      for (ReadScope scope :
          List.of(
              new ReadScope("$all", ReadScope.Kind.ALL, ""),
              new ReadScope("$all, filtered", ReadScope.Kind.PREFIX, STREAM_PREFIX + "1"),
              new ReadScope("a stream", ReadScope.Kind.STREAM, STREAM_PREFIX + "2"))) {
        subscribers.add(new Subscriber(scope, connection(preference)));
      }
    }
    for (int i = 0; i < CONSUMERS; i++) {
      groupConsumers.add(new CompetingConsumer(connection(Connection.Preference.LEADER), replies));
    }
  }

  static boolean isWorkloadStream(String stream) {
    return stream.startsWith(STREAM_PREFIX);
  }

  private static Connection.Preference preference(int client) {
    return client % 2 == 0 ? Connection.Preference.LEADER : Connection.Preference.FOLLOWER;
  }

  private Connection connection(Connection.Preference preference) {
    Connection connection = new Connection(seeds, connector, preference);
    connections.add(connection);
    return connection;
  }

  /**
   * Creates the consumer group and starts the clients.
   *
   * @param limit the timeout for creating the group. If it expires, the consumers receive no
   *     events, and the checker later reports that as a violation
   */
  void start(Duration limit) {
    Connection leader = connection(Connection.Preference.LEADER);
    ConsumerGroup.create(leader, limit);
    for (Appender appender : appenders) {
      writerThreads.add(Thread.ofVirtual().name("writer " + writerThreads.size()).start(appender));
    }
    subscribers.forEach(each -> Thread.ofVirtual().name("chaos-subscriber").start(each));
    groupConsumers.forEach(each -> Thread.ofVirtual().name("chaos-competitor").start(each));
  }

  /** Closes all connections, so that the clients connect again. */
  void reconnect() {
    connections.forEach(Connection::disconnect);
  }

  /** Signals the writers to stop after their current appends. */
  void stop() {
    appenders.forEach(Appender::stop);
  }

  /**
   * Stops the writers after their current appends have been acknowledged.
   *
   * @throws UnavailableException if any writer's last append is not acknowledged in time
   */
  void stopWriting(Duration limit) throws InterruptedException {
    stop();
    long deadline = System.nanoTime() + limit.toNanos();
    for (Thread thread : writerThreads) {
      if (!thread.join(Duration.ofNanos(deadline - System.nanoTime()))) {
        throw new UnavailableException(
            thread.getName() + ": its last append is not acknowledged after " + limit);
      }
    }
  }

  /**
   * Waits until every subscriber has received as many events as its subscription selects from
   * {@code events}, or until the timeout expires.
   */
  void awaitSubscribers(Collection<Ledger.EventLocation> events, Duration limit)
      throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    for (Subscriber subscriber : subscribers) {
      long all = events.stream().filter(at -> subscriber.scope().includes(at.stream())).count();
      while (subscriber.count() < all && System.nanoTime() - deadline < 0) {
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  /**
   * Redelivers the parked (set aside) messages, and waits until the consumers have acknowledged all
   * of the given events.
   */
  void awaitAcknowledgments(Collection<String> ids, Duration limit) throws InterruptedException {
    replies.acknowledgeAll();
    Connection leader = connection(Connection.Preference.LEADER);
    long deadline = System.nanoTime() + limit.toNanos();
    while (replies.undelivered(ids) + replies.unacknowledged(ids) > 0
        && System.nanoTime() - deadline < 0) {
      ConsumerGroup.replayParked(leader, Duration.ofNanos(deadline - System.nanoTime()));
      Thread.sleep(REPLAY_INTERVAL);
    }
  }

  Ledger ledger() {
    return ledger;
  }

  ConsumerReplies replies() {
    return replies;
  }

  List<Subscriber> subscribers() {
    return subscribers;
  }

  @Override
  public void close() {
    connections.forEach(Connection::close);
  }
}
