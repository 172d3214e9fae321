package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.LogWorkers;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.ProjectionWorkers;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.Worker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The simulated application. Each event has a unique number, and each order has a stream. */
final class Shop {
  static final String NAME = "shop";
  static final long LEASE_MS = 1_200;
  static final long PAYMENT_MS = 1_500;

  private static final String SCHEMA =
      "CREATE TABLE {seen} (arrival INT AUTO_INCREMENT, id VARCHAR, number INT)";

  sealed interface Event {
    String order();

    int number();
  }

  /** Sets the order's deadline: at the instant if there is one, and otherwise after a delay. */
  record Billed(String order, int number, @Nullable Instant instant) implements Event {
    Instant due(Instant recorded) {
      if (instant == null) {
        return recorded.plusMillis(PAYMENT_MS);
      }
      return instant.isBefore(recorded) ? recorded : instant;
    }
  }

  /** Cancels the deadline. The amount in euros equals the number. */
  record Paid(String order, int number, int amount) implements Event {}

  /** Cancels the deadline too, but only the latest release follows it. */
  record Waived(String order, int number) implements Event {}

  /** Has personal data, which the process stores and sends with later commands. */
  record Signed(String order, int number, String email) implements Event {}

  /** Sends a last command and ends the process. */
  record Closed(String order, int number) implements Event {}

  enum Kind {
    HANDLER,
    PROCESS,
    PROJECTION,
    JOB
  }

  private Shop() {}

  /** Returns the metadata of an event, or of the fine for a bill. Every fourth event has none. */
  static Metadata metadata(String input) {
    int number = Integer.parseInt(input.replace(Billing.FINE, ""));
    return number % 4 == 0 ? Metadata.NONE : Metadata.NONE.with("user", "u" + number);
  }

  private static List<Class<? extends Event>> followedTypes(Release release) {
    List<Class<? extends Event>> types =
        new ArrayList<>(List.of(Billed.class, Paid.class, Signed.class, Closed.class));
    if (release.followsWaivers()) {
      types.add(Waived.class);
    }
    return types;
  }

  static Worker newWorker(Instance instance, Simulation world) {
    List<Class<? extends Event>> types = followedTypes(instance.release);
    JsonEvents events = instance.release.events();
    EventLog log = world.log.viewOf(instance);
    Duration lease = Duration.ofMillis(LEASE_MS);
    return switch (instance.kind) {
      case HANDLER -> {
        var handler =
            EventStore.over(log, events)
                .handler(NAME)
                .concurrency(instance.concurrency)
                .lease(lease)
                .callTimeout(world.callTimeout)
                .retrying(new Backoff(Duration.ofMillis(100), lease.multipliedBy(2), 5));
        types.forEach(type ->
            handler.on(
                type,
                (event, call) -> {
                  instance.receive(event);
                  world.handler.handled(event, call, instance);
                }));
        yield LogWorkers.of(handler, instance.clock);
      }
      case JOB ->
          LogWorkers.of(world.jobs.define(EventStore.over(log, events), instance), instance.clock);
      case PROCESS -> {
        var billing = new Billing(instance, world);
        var definition =
            billing
                .definition()
                .concurrency(instance.concurrency)
                .lease(lease)
                .callTimeout(world.callTimeout);
        for (var type : types) {
          definition = definition.follows(type, billing::route);
        }
        yield LogWorkers.of(
            definition,
            EventStore.over(log, events),
            Billing.snapshots(world),
            world.commands,
            instance.clock);
      }
      case PROJECTION -> newProjection(instance, world, log, lease);
    };
  }

  private static Worker newProjection(
      Instance instance, Simulation world, EventLog log, Duration lease) {
    var projection = Projection.named(NAME).callTimeout(world.callTimeout).schema(SCHEMA);
    for (var type : followedTypes(instance.release)) {
      projection =
          projection.on(
              type,
              (event, db) -> {
                db.update(
                    "INSERT INTO {seen} (id, number) VALUES (?, ?)", event.order(), event.number());
                instance.receive(event);
              });
    }
    var options = new Options(lease, 1 + world.random.nextInt(8), Backoff.NONE);
    var projector =
        Projector.of(
            log,
            instance.release.events(),
            world.database.viewOf(instance),
            options,
            instance.clock.wall());
    projection = world.usesSql ? inSql(instance.release) : projection;

    boolean quarantines = world.hasIndependentStreams || instance.isRelease080;
    return ProjectionWorkers.of(
        projector,
        quarantines ? projection.independentStreams() : projection,
        world.partitions,
        instance.clock);
  }

  /** Derives a payment's number from its amount, which is right only in the current form. */
  static Projection inSql(Release release) {
    return SqlProjection.parse(
        """
        -- projection shop
        -- events current
        %s;
        -- on Billed, Signed, Closed%s
        INSERT INTO {seen} (id, number) VALUES (:order, :number);
        -- on Paid
        INSERT INTO {seen} (id, number) VALUES (:order, CAST(:amount AS INT) / %s);
        """
            .formatted(SCHEMA, release.followsWaivers() ? ", Waived" : "", release.amount(1)));
  }
}
