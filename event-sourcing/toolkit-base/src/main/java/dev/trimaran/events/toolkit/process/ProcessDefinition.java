package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a kind of process: how it decides, which events it follows, and which deciders
 * carry out its commands.
 *
 * <pre>{@code
 * ProcessDefinition.of("payment", PAYMENT)
 *     .follows(Placed.class, Placed::order)
 *     .follows(Paid.class, Paid::order)
 *     .commands(OrderCommand.class, ORDER)
 * }</pre>
 */
public final class ProcessDefinition<S, E> {

  /** The default time after which another worker replaces a silent one. */
  public static final Duration LEASE = Duration.ofSeconds(10);

  private final String name;
  private final Decider<Input<E>, S, Action> decider;
  private final Map<Class<?>, Function<Object, @Nullable String>> followed = new LinkedHashMap<>();
  private final Map<Class<?>, Decider<?, ?, ?>> deciders = new LinkedHashMap<>();
  private final List<Class<?>> facts = new ArrayList<>();
  private final Map<String, String> deadlines = new HashMap<>();
  private UnaryOperator<JsonEvents> typeChanges = UnaryOperator.identity();
  private Duration lease = LEASE;
  private ProcessLimits limits = ProcessLimits.DEFAULT;

  private ProcessDefinition(String name, Decider<Input<E>, S, Action> decider) {
    Checks.argument(
        !name.isEmpty() && !name.contains("-"),
        "the process name must not be empty or contain dashes");
    this.name = name;
    this.decider = decider;
  }

  private ProcessDefinition(ProcessDefinition<S, E> other) {
    this(other.name, other.decider);
    followed.putAll(other.followed);
    deciders.putAll(other.deciders);
    facts.addAll(other.facts);
    deadlines.putAll(other.deadlines);
    typeChanges = other.typeChanges;
    lease = other.lease;
    limits = other.limits;
  }

  /**
   * A definition that follows no events yet.
   *
   * @param name which must never change, because it is part of the names of its streams
   */
  public static <S, E> ProcessDefinition<S, E> of(
      String name, Decider<Input<E>, S, Action> decider) {
    return new ProcessDefinition<>(name, decider);
  }

  /**
   * Makes processes follow events of this class.
   *
   * @param process returns the process that an event concerns, or null; the first event starts a
   *     process
   */
  public <T extends E> ProcessDefinition<S, E> follows(
      Class<T> event, Function<T, @Nullable String> process) {
    var more = new ProcessDefinition<>(this);
    more.followed.put(event, value -> process.apply(event.cast(value)));
    return more;
  }

  /** Sets the decider that carries out commands of this class. */
  public <C> ProcessDefinition<S, E> commands(Class<C> commands, Decider<C, ?, ?> by) {
    var more = new ProcessDefinition<>(this);
    more.deciders.put(commands, by);
    return more;
  }

  /** Declares the classes of facts that processes {@linkplain Action.Remember remember}. */
  public ProcessDefinition<S, E> remembers(Class<?>... classes) {
    var more = new ProcessDefinition<>(this);
    more.facts.addAll(List.of(classes));
    return more;
  }

  /** Declares that a deadline was renamed. Those that were set under the old name stay open. */
  public ProcessDefinition<S, E> renamedDeadline(String old, String now) {
    var more = new ProcessDefinition<>(this);
    more.deadlines.put(old, now);
    return more;
  }

  /** Describes how commands and facts in the log have changed since, as for events. */
  public ProcessDefinition<S, E> since(UnaryOperator<JsonEvents> changes) {
    var more = new ProcessDefinition<>(this);
    more.typeChanges = json -> changes.apply(typeChanges.apply(json));
    return more;
  }

  /** Sets the time after which another worker takes over from a silent one. */
  public ProcessDefinition<S, E> lease(Duration silence) {
    Checks.argument(silence.isPositive(), "the lease duration must be positive");
    var more = new ProcessDefinition<>(this);
    more.lease = Timeouts.clamp(silence);
    return more;
  }

  /** Sets the limits of one process; the default is {@link ProcessLimits#DEFAULT}. */
  public ProcessDefinition<S, E> limits(ProcessLimits most) {
    var more = new ProcessDefinition<>(this);
    more.limits = most;
    return more;
  }

  /** The name of this kind of process. */
  public String name() {
    return name;
  }

  // ---- for the worker

  Decider<Input<E>, S, Action> decider() {
    return decider;
  }

  Duration lease() {
    return lease;
  }

  ProcessLimits limits() {
    return limits;
  }

  List<Class<?>> events() {
    return List.copyOf(followed.keySet());
  }

  /** The process that an event concerns, or null. */
  @Nullable String processOf(Object event) {
    for (var entry : followed.entrySet()) {
      if (entry.getKey().isInstance(event)) {
        return entry.getValue().apply(event);
      }
    }
    return null;
  }

  /** The decider of a command. */
  Decider<?, ?, ?> deciderOf(Object command) {
    for (var entry : deciders.entrySet()) {
      if (entry.getKey().isInstance(command)) {
        return entry.getValue();
      }
    }
    throw new IllegalStateException(
        "no decider is registered for the command %s of the process %s: add one with ProcessDefinition.commands"
            .formatted(command.getClass().getName(), name));
  }

  /** The serializer of commands and facts. */
  JsonEvents json() {
    List<Class<?>> classes = new ArrayList<>(deciders.keySet());
    classes.addAll(facts);
    return typeChanges.apply(JsonEvents.of(classes.toArray(Class<?>[]::new)));
  }

  String deadlineToday(String deadline) {
    return deadlines.getOrDefault(deadline, deadline);
  }
}
