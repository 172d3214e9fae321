package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.process.checkpoint.StartingPoint;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.Versions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Defines and starts an event handler: code with a side effect that runs for each event.
 *
 * <pre>{@code
 * store.handler("welcome-mail")
 *     .on(Opened.class, (opened, call) -> mail.send(opened.owner(), call.idempotencyKey()))
 *     .start();
 * }</pre>
 *
 * <p>Each method modifies and returns this builder. See {@link HandlerWorker} for the guarantees.
 */
public final class HandlerBuilder {

  private final HandlerGroup group;
  private final WorkerLog streams;
  private final List<HandlerListener> listeners;
  private final List<HandlerDefinition.Binding<?>> bindings = new ArrayList<>();
  private StartingPoint startingPoint = StartingPoint.UNSTATED;
  private int concurrency = 1;
  private final CallOptions options =
      new CallOptions(
          WorkerLog.Kind.HANDLER,
          new Backoff(Duration.ofMillis(100), Duration.ofSeconds(30), Integer.MAX_VALUE),
          Timeouts.MAX);

  HandlerBuilder(HandlerGroup group, WorkerLog streams, List<HandlerListener> listeners) {
    this.group = group;
    this.streams = streams;
    this.listeners = listeners;
  }

  /**
   * Adds a function for an event class, or for all records of a sealed interface. If several
   * functions match an event, they run in the order in which they were added, and a retry repeats
   * all of them.
   *
   * <p>The order of those functions also determines their idempotency keys. Add new functions last,
   * or use a separate handler for each effect.
   */
  public <E> HandlerBuilder on(Class<E> type, HandlerFunction<? super E> function) {
    bindings.add(
        new HandlerDefinition.Binding<E>(type, Objects.requireNonNull(function, "function")));
    return this;
  }

  /**
   * Omits the events that precede the handler's very first start. Later starts always continue from
   * the checkpoint.
   */
  public HandlerBuilder fromNow() {
    startingPoint = StartingPoint.NOW;
    return this;
  }

  /**
   * Delivers all past events at the handler's very first start. Without this method or {@link
   * #fromNow}, that start fails if one of those events is over a day old by the log's clock. A log
   * in memory is exempt until another handler or process manager has a checkpoint in it.
   */
  public HandlerBuilder fromStart() {
    startingPoint = StartingPoint.START;
    return this;
  }

  /**
   * Sets how many streams are handled at once, from 1 (the default) to {@value
   * ProcessDefinition#MAX_CONCURRENCY}. The events of each stream stay in order, and their
   * idempotency keys stay the same. Each running call has its own thread, so the functions must be
   * thread-safe.
   *
   * <p>The checkpoint stays before the oldest running call, so a crash also repeats later calls
   * that had finished. Other streams can get about 16,000 events ahead of a slow call, and then
   * wait for it. Commands for the same stream or tag still run one at a time. They can keep a
   * stream so busy that other instances' commands fail with conflicts.
   *
   * <p>After a timeout in a HikariCP pool, the handler logs a warning, temporarily halves its
   * concurrency, and repeats the call without counting the attempt.
   */
  public HandlerBuilder concurrency(int calls) {
    concurrency = ProcessDefinition.checkConcurrency(streams.label(), calls);
    return this;
  }

  /**
   * Sets the retry policy. By default, a failed event is retried indefinitely, with a delay that
   * grows from 100 ms to 30 seconds. If the attempts run out, the stream waits for {@link
   * WorkerAdmin} or for the next failover or restart.
   */
  public HandlerBuilder retrying(Backoff policy) {
    options.retrying(policy);
    return this;
  }

  /**
   * Sets how long a standby waits after the active instance has crashed: 10 seconds by default, and
   * at least 100 ms. Use the same value on all instances. A call may take longer than the lease.
   */
  public HandlerBuilder lease(Duration duration) {
    options.lease(duration);
    return this;
  }

  /**
   * Sets how long a call may take, at least 1 ms. By default, there is no limit. A slower call is
   * interrupted and counts as failed. If it ignores the interrupt, other streams continue, and its
   * own stream waits until it has returned.
   *
   * <p>Timeouts and hang reports need a worker in the background, so they do not apply to {@code
   * runOnce}.
   */
  public HandlerBuilder callTimeout(Duration timeout) {
    options.callTimeout(timeout);
    return this;
  }

  /**
   * Sets how long closing waits for the running calls, 20 seconds by default. They are then
   * interrupted, and the next active instance continues from the checkpoint, as after a crash.
   */
  public HandlerBuilder closeTimeout(Duration timeout) {
    options.closeTimeout(timeout);
    return this;
  }

  /**
   * Starts the handler in the background. Its starting position is durable when this method
   * returns.
   *
   * @throws IllegalArgumentException if there is no function, or the store already runs a handler
   *     with this name
   * @throws SerializationException if an event class is not registered with the store's serializer
   * @throws WorkerException if the handler is new, and needs {@link #fromNow} or {@link #fromStart}
   * @throws EventLogException if the checkpoint cannot be read or created
   */
  public HandlerWorker start() {
    return new HandlerWorker(definition()).start(group);
  }

  HandlerDefinition definition() {
    List<String> types =
        bindings.stream()
            .flatMap(binding -> group.events.typesOf(binding.type()).stream())
            .distinct()
            .sorted()
            .toList();
    Checks.argument(
        !types.isEmpty(), streams.label() + " handles no events: call on(...) before start()");
    Settings settings =
        options.settings(types, Versions.of(types, group.events::version), concurrency);
    return new HandlerDefinition(
        streams, group.events, List.copyOf(bindings), listeners, startingPoint, settings);
  }
}
