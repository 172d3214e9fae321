package dev.trimaran.events.toolkit.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.HandlerCall;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/** Checks that the handler receives each event in order, with no unjustified redelivery. */
final class HandlerOracle {
  private final Simulation world;

  /** The successful calls, in the order of their first occurrence. */
  private final Map<String, UUID> keys = new LinkedHashMap<>();

  /** The events whose first effect came from a call that had timed out or lost its lease. */
  private final Set<String> abandoned = new HashSet<>();

  HandlerOracle(Simulation world) {
    this.world = world;
  }

  void handled(Shop.Event event, HandlerCall call, Instance instance) {
    // FORMATS.md defines the key without the concurrency.
    String source = call.recorded().id() + " handler shop " + call.recorded().position() + " 0";
    world.require(
        call.idempotencyKey().equals(UUID.nameUUIDFromBytes(source.getBytes(UTF_8))),
        "rule 15: the idempotency key depends on more than the event");
    if (!keys.containsKey("" + event.number())
        && (Thread.currentThread().isInterrupted() || isFormerHolder(instance))) {
      abandoned.add("" + event.number());
    }
    UUID earlier = keys.putIfAbsent("" + event.number(), call.idempotencyKey());
    if (earlier != null) {
      world.parallel.repeated(Shop.Kind.HANDLER, event.toString());
      world.require(earlier.equals(call.idempotencyKey()), "the idempotency key has changed");
      world.require(
          world.mayLoseLease() || world.has(Fault.TIMEOUT), "a call was repeated without a fault");
      world.require(
          event.order(),
          instance.isStale(instance.job()) || !isCheckpointed(call.recorded(), instance.job()),
          "rule 11: the handler receives " + event + " again after a checkpoint");
    }
  }

  private boolean isFormerHolder(Instance instance) {
    return world.mayLoseLease()
        && world.log.written("handler:shop").stream()
            .anyMatch(lease -> lease.position() > instance.lease);
  }

  /**
   * Returns whether a checkpoint since the last reset, and before the job, has covered an event.
   */
  private boolean isCheckpointed(RecordedEvent event, Instance.Job job) {
    for (RecordedEvent stored : world.log.written("handler:shop")) {
      JsonNode checkpoint = world.log.json(stored);
      // A worker that finds a stale checkpoint returns to the previous one.
      if (stored.position() >= world.operator.handlerResetAt
          && !world.log.isStale(stored.position())
          && stored.position() <= job.lease()
          && checkpoint.path("position").asLong(0) > event.position()
          && checkpoint.at("/details/types").toString().contains(event.type())
          && !checkpoint.at("/details/missed").has(event.type())
          && !hasBacklog(event.stream(), stored.position())) {
        return true;
      }
    }
    return false;
  }

  /** The state is written in the same append as the checkpoint, if it has changed. */
  boolean hasBacklog(String stream, long checkpoint) {
    return world.log.written("handler:shop:state").reversed().stream()
        .filter(state -> state.position() <= checkpoint + 1)
        .limit(1)
        .anyMatch(state -> world.log.json(state).findValuesAsString("key").contains(stream));
  }

  void check(String order) {
    var expected = new Expectation(world, Shop.Kind.HANDLER, order);
    // A skip or an erasure lets a stream continue while its abandoned call is still running.
    List<String> actual =
        keys.keySet().stream()
            .filter(expected.inputs::contains)
            .filter(input -> !abandoned.contains(input) || !expected.optional.contains(input))
            .toList();
    world.require(
        order, expected.isMetBy(actual), "the handler has " + actual + " instead of " + expected);
  }
}
