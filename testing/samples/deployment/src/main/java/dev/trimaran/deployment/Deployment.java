package dev.trimaran.deployment;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Rolls two replicas through the versions 1, 2, 3 and 2, kills a builder, and restarts an old
 * replica after the swap. No request or health probe may fail, and the tables must equal a replay
 * of the log.
 */
public final class Deployment {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /**
   * The rows that differ between the read model and a replay that knows both forms of the events.
   */
  private static final String WRONG_ORDERS =
      """
      WITH replay AS (
        SELECT data->>'order' AS id, max(data->>'customer') AS customer,
          coalesce(sum(coalesce((data->>'cents')::numeric, (data->>'price')::numeric * 100))
            FILTER (WHERE type = 'ItemAdded'), 0) AS cents,
          count(*) FILTER (WHERE type = 'ItemAdded') AS items,
          CASE WHEN bool_or(type = 'Paid') THEN 'PAID'
            WHEN bool_or(type IN ('Canceled', 'Expired')) THEN 'CANCELED' ELSE 'OPEN' END AS status
        FROM trimaran.events_json WHERE stream LIKE 'order-%' GROUP BY 1)
      SELECT count(*) FROM replay FULL JOIN orders USING (id)
      WHERE (replay.customer, replay.cents, replay.items, replay.status)
        IS DISTINCT FROM (orders.customer, orders.cents, orders.items, orders.status)
      """;

  private static final String WRONG_POINTS =
      """
      SELECT count(*) FROM customers c WHERE points <> (
        SELECT coalesce(sum(cents / 100), 0) FROM orders WHERE customer = c.id AND status = 'PAID')
      """;

  private final Path directory;
  private final Traffic traffic = new Traffic();
  private final List<Replica> replicas = new ArrayList<>();
  private final long startNanos = System.nanoTime();

  private Deployment(Path directory) {
    this.directory = directory;
  }

  /** The argument is the directory with the files {@code VERSION.arguments}, and for the logs. */
  public static void main(String[] args) throws Exception {
    var deployment = new Deployment(Path.of(args[0]));
    try {
      deployment.run();
    } finally {
      deployment.replicas.forEach(replica -> replica.process().destroyForcibly());
    }
  }

  private void run() throws Exception {
    try (traffic) {
      roll();
    } finally {
      System.out.printf(
          "%s of %s requests and %s of %s health probes failed%n",
          traffic.failedRequests.size(),
          traffic.requests,
          traffic.failedProbes.size(),
          traffic.probes);
      traffic.failedRequests.stream().limit(10).forEach(System.out::println);
      traffic.failedProbes.stream().limit(3).forEach(System.out::println);
    }
    report("the last deadlines expire");
    await("no order is open", () -> count("orders WHERE status = 'OPEN'") == 0);
    check(query(WRONG_ORDERS) == 0, "the read model differs from a replay");
    await("every paid order has earned its points once", () -> query(WRONG_POINTS) == 0);
    for (String events :
        List.of(
            "type = 'Snapshot'",
            "type = 'ItemAdded' AND data->'cents' IS NOT NULL",
            "type = 'ItemAdded' AND data->'price' IS NOT NULL",
            "type = 'Canceled'",
            "type = 'Expired'")) {
      check(count("trimaran.events_json WHERE " + events) > 0, "no event has " + events);
    }
    check(
        traffic.failedRequests.isEmpty() && traffic.failedProbes.isEmpty(), "the shop has failed");
  }

  private void roll() throws Exception {
    report("two replicas of version 1 start on an empty database");
    Replica first = start("1a");
    Replica second = start("1b");
    traffic.add(first);
    traffic.add(second);
    traffic.start();

    Replica successor = rebuildWithACrash();
    traffic.add(successor);
    report("an old replica restarts after the swap");
    traffic.remove(first);
    first = start("1c");
    traffic.add(first);
    traffic.remove(second);
    first = replace(first, "2c");

    first = replace(first, "3a");
    second = replace(successor, "3b");
    await(
        "version 3 has handled a deadline",
        () -> count("trimaran.events WHERE type = 'Expired'") > 0);
    replace(first, "2d");
    replace(second, "2e");
  }

  /** Returns the replica that completes the rebuild. */
  private Replica rebuildWithACrash() throws Exception {
    report("version 2 rebuilds, and its builder is killed");
    Replica successor;
    // The reader's lock delays the swap, as a long history would.
    try (Connection reader = connect()) {
      reader.setAutoCommit(false);
      reader.createStatement().execute("SELECT 1 FROM orders LIMIT 1");
      Replica builder = start("2a");
      await(
          "the rebuild has begun",
          () -> count("trimaran_checkpoints WHERE generation = 2 AND next_position > 0") > 0);
      successor = start("2b");
      successor.awaitLog("Rebuilding the projection");
      builder.kill();
    }
    successor.awaitLog("has been rebuilt");
    check(
        count("trimaran_projections WHERE version = 2 AND generation = 2") == 1,
        "the successor has not continued the builder's tables");
    return successor;
  }

  private Replica replace(Replica old, String name) throws Exception {
    report(name + " replaces " + old.name());
    Replica next = start(name);
    traffic.add(next);
    traffic.remove(old);
    return next;
  }

  private Replica start(String name) throws Exception {
    Replica replica = Replica.start(directory, name);
    replicas.add(replica);
    return replica;
  }

  private void report(String step) {
    System.out.printf(
        "%3s s, %5s requests, %s failed: %s%n",
        Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(),
        traffic.requests,
        traffic.failedRequests.size(),
        step);
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(System.getenv("SPRING_DATASOURCE_URL"));
  }

  private static long count(String rows) throws SQLException {
    return query("SELECT count(*) FROM " + rows);
  }

  private static long query(String sql) throws SQLException {
    try (Connection db = connect();
        var result = db.createStatement().executeQuery(sql)) {
      result.next();
      return result.getLong(1);
    }
  }

  static void await(String description, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      check(System.nanoTime() - deadline < 0, "timed out waiting until " + description);
      Thread.sleep(200);
    }
  }

  static void check(boolean condition, String failure) {
    if (!condition) {
      throw new IllegalStateException(failure);
    }
  }
}
