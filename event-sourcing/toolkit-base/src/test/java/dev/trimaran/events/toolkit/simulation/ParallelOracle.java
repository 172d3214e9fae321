package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Checks rule 15 for handlers and process managers; {@link Expectation} checks the order of each
 * key. The rule does not bind an abandoned call, and a call learns only at its end that it was
 * abandoned, so the verdicts wait until the end of the run.
 */
final class ParallelOracle {

  /** Long enough for a worker to fill its slots, and shorter than the call timeout. */
  static final long PROBE_MS = 400;

  /** One call of the application's code. */
  static final class Call {
    final Instance instance;
    final Instance.Job job;
    final String order;
    final String input;

    /** Stays true unless the call reaches its end without a crash or an interrupt. */
    boolean isAbandoned = true;

    /** The instance's calls that were running when this call began. */
    private final List<Call> overlapped;

    private boolean isPassedByCheckpoint;

    private Call(Instance instance, String order, String input, List<Call> overlapped) {
      this.instance = instance;
      this.job = instance.job();
      this.order = order;
      this.input = input;
      this.overlapped = overlapped;
    }
  }

  private final Simulation world;
  private final List<Call> calls = new ArrayList<>();
  private final List<Call> running = new ArrayList<>();
  private final Map<Shop.Kind, String> repetitions = new TreeMap<>();
  private final Set<String> probedOrders = new HashSet<>();
  private final List<Call> probes = new ArrayList<>();

  ParallelOracle(Simulation world) {
    this.world = world;
  }

  Call began(Instance instance, String order, String input) {
    var call = new Call(instance, order, input, runningIn(instance));
    if (instance.kind != Shop.Kind.PROJECTION) {
      calls.add(call);
      running.add(call);
      if (probedOrders.contains(order)
          && probes.stream()
              .noneMatch(each -> each.instance.kind == instance.kind && each.input.equals(input))) {
        probes.add(call);
      }
    }
    return call;
  }

  void ended(Call call) {
    running.remove(call);
  }

  private List<Call> runningIn(Instance instance) {
    return running.stream().filter(call -> call.instance.equals(instance)).toList();
  }

  void repeated(Shop.Kind kind, String input) {
    repetitions.putIfAbsent(kind, input);
  }

  /**
   * A checkpoint may pass the event of a running call only if it records a backlog or missed types.
   */
  void checkpointed(Instance instance, RecordedEvent stored) {
    world.require(
        world.mayLoseLease()
            || world.has(Fault.TIMEOUT)
            || running.stream()
                .noneMatch(
                    call -> call.instance.kind == instance.kind && !call.instance.equals(instance)),
        "rule 3: " + instance.name + " takes the lease during a call");
    // A new holder of a process manager can finish the commands of an event before its checkpoint.
    if (instance.kind == Shop.Kind.PROCESS && !world.stopsGracefully()) {
      return;
    }
    JsonNode checkpoint = world.log.json(stored);
    List<String> stuck = checkpoint.path("stuck").findValuesAsString("key");
    for (Call call : runningIn(instance)) {
      String stream = "order-" + call.order;
      boolean hasBacklog =
          instance.kind == Shop.Kind.HANDLER
              ? world.handler.hasBacklog(stream, stored.position())
              : stuck.contains(call.order) || stuck.contains("stream:" + stream);
      for (RecordedEvent event : world.log.written(stream)) {
        if (!hasBacklog
            && world.log.json(event).path("number").toString().equals(call.input)
            && checkpoint.path("position").asLong(0) > event.position()
            && !checkpoint.at("/details/missed").has(event.type())
            && !instance.isStale(call.job)) {
          world.trace(() -> "the checkpoint passes the running call for " + call.input);
          call.isPassedByCheckpoint = true;
        }
      }
    }
  }

  /**
   * Checks that the holders, after all their faults, still use every slot for events and for
   * deadlines.
   */
  void probe() {
    long phaseMs = 5 * Shop.LEASE_MS;
    for (int i = 0; i <= world.maxConcurrency; i++) {
      probedOrders.add(world.customers.billNewOrder(world.wall().plusMillis(phaseMs)));
    }
    world.runFor(
        phaseMs + 2 * Shop.LEASE_MS); // The holder's clock can be more than a lease behind.
    probedOrders.clear();
    requireFull("the handler's events", call -> call.instance.kind == Shop.Kind.HANDLER);
    requireFull(
        "the processes' events",
        call -> call.instance.kind == Shop.Kind.PROCESS && !call.input.startsWith(Billing.FINE));
    requireFull("the deadlines", call -> call.input.startsWith(Billing.FINE));
  }

  private void requireFull(String inputs, Predicate<Call> matches) {
    world.require(
        probes.stream()
            .filter(matches)
            .anyMatch(call -> call.overlapped.size() + 1 == call.instance.concurrency),
        "rule 15: " + inputs + " do not reach the concurrency");
  }

  /**
   * Returns whether an instance must read without a delay, so that only its concurrency limits its
   * calls.
   */
  boolean isProbing(Instance instance) {
    return runningIn(instance).stream().anyMatch(this::isProbe);
  }

  boolean isProbe(Call call) {
    return probes.contains(call);
  }

  void check() {
    calls.stream().filter(call -> !call.isAbandoned).forEach(this::check);
    repetitions.forEach((kind, input) ->
        world.require(
            !world.stopsGracefully()
                || calls.stream().anyMatch(call -> call.instance.kind == kind && call.isAbandoned),
            "rule 15: a graceful stop or handover repeats " + input));
  }

  private void check(Call call) {
    Instance instance = call.instance;
    String subject = "rule 15: the call of " + instance.name + " for " + call.input;
    List<String> others =
        call.overlapped.stream()
            .filter(other -> !other.isAbandoned)
            .map(other -> other.order)
            .toList();
    // With a concurrency of 1, a handler has a second slot for retries (rule 4).
    int slots = Math.max(instance.concurrency, instance.kind == Shop.Kind.HANDLER ? 2 : 1);
    world.require(others.size() < slots, subject + " exceeds the concurrency, with " + others);
    world.require(!others.contains(call.order), subject + " overlaps a call for the same key");
    world.require(!call.isPassedByCheckpoint, subject + " is passed by a checkpoint");
  }
}
