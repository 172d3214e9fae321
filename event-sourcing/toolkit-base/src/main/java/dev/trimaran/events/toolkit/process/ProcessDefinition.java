package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.limits.HiddenTypes;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.process.checkpoint.StartingPoint;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.ProcessValues;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a process manager: its decider, the events that it follows, and the deciders
 * that handle its commands. A <em>process</em> is one instance of the process manager, such as the
 * workflow for one order. A definition is immutable, and each configuration method returns a
 * modified copy.
 *
 * <pre>{@code
 * ProcessDefinition.of("payment", PAYMENT)
 *     .follows(Placed.class, Placed::order)
 *     .follows(Paid.class, Paid::order)
 *     .commands(OrderCommand.class, ORDER)
 * }</pre>
 *
 * <p>A command's events are written exactly once, even after a retry or a reset. A command that was
 * rejected or produced no events can run again after a crash or a failover. If the process throws
 * on {@code Refused}, a retry delivers the same rejection. With personal data, the rejection is not
 * stored, so a retry after a restart executes the command again.
 *
 * <p>A runtime exception from the command's decider is a rejection if its class belongs to the
 * application, or if the application's code has created it, even to wrap another exception. So is
 * the exception of a validation method that the application has called, such as Spring's {@code
 * Assert}, Guava's {@code Preconditions} or Commons Lang's {@code Validate}. Any other exception
 * makes the process stuck, and so do those that the JVM raises itself, such as {@code
 * NullPointerException} and {@code ArithmeticException}. The application consists of the classes
 * that share a root package, such as {@code com.acme}, with the command or its decider. It also
 * includes the rest of their jars, unless those contain the toolkit too.
 *
 * <p>A deadline can overtake an event only if the application's clock is ahead of the log's, or if
 * the event's commit spans the deadline.
 */
public final class ProcessDefinition<S, E> {

  /**
   * The default lease duration, after which a standby worker replaces an unresponsive active
   * worker.
   */
  public static final Duration LEASE = Duration.ofSeconds(10);

  /** The maximum concurrency of a process manager or an event handler. */
  public static final int MAX_CONCURRENCY = 1_024;

  private final String name;
  private final Decider<Input<E>, S, Action> decider;
  private final Map<Class<?>, Function<Object, @Nullable String>> followed = new LinkedHashMap<>();
  private final Map<Class<?>, Decider<?, ?, ?>> deciders = new LinkedHashMap<>();
  private final List<Class<?>> facts = new ArrayList<>();
  private final Map<String, String> deadlines = new HashMap<>();
  private UnaryOperator<JsonEvents> typeChanges = UnaryOperator.identity();
  private Duration lease = LEASE;
  private Duration callTimeout = Timeouts.MAX;
  private StartingPoint startingPoint = StartingPoint.UNSTATED;
  private boolean ignoresEventsAfterEnd;
  private int concurrency = 1;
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
    callTimeout = other.callTimeout;
    startingPoint = other.startingPoint;
    ignoresEventsAfterEnd = other.ignoresEventsAfterEnd;
    concurrency = other.concurrency;
    limits = other.limits;
  }

  /**
   * Creates a definition that does not follow any events yet.
   *
   * @param name the definition's name, which must not contain dashes; it is part of stream names,
   *     so it must never change
   */
  public static <S, E> ProcessDefinition<S, E> of(
      String name, Decider<Input<E>, S, Action> decider) {
    return new ProcessDefinition<>(name, decider);
  }

  /**
   * Subscribes the process manager to events of the given class. The first matching class applies,
   * so declare a subtype before its supertype.
   *
   * @param process a function that returns the id of the process that an event belongs to, or null
   *     to ignore the event. The first event for an id starts a new process
   */
  public <T extends E> ProcessDefinition<S, E> follows(
      Class<T> event, Function<T, @Nullable String> process) {
    var copy = new ProcessDefinition<>(this);
    HiddenTypes.requireVisible("follows", event, followed.keySet());
    copy.followed.put(event, value -> process.apply(event.cast(value)));
    return copy;
  }

  /**
   * Sets the decider that handles commands of the given class. The first matching class applies.
   */
  public <C> ProcessDefinition<S, E> commands(Class<C> commands, Decider<C, ?, ?> commandDecider) {
    var copy = new ProcessDefinition<>(this);
    HiddenTypes.requireVisible("commands", commands, deciders.keySet());
    copy.deciders.put(commands, commandDecider);
    return copy;
  }

  /**
   * Declares the classes of the values (facts) that processes store in their state with {@link
   * Action.Remember}.
   */
  public ProcessDefinition<S, E> remembers(Class<?>... classes) {
    var copy = new ProcessDefinition<>(this);
    copy.facts.addAll(List.of(classes));
    return copy;
  }

  /**
   * Names the person whom a remembered record or a command is about, as {@link JsonEvents#subject}
   * does for an event. The function returns null for a value without personal data. It does not
   * affect values that are already stored. A definition that follows an event with a subject must
   * call this method for each command and remembered record, or for its sealed interface.
   *
   * <p>{@code EventStore.forget} erases such a value together with the other values of the same
   * decision, and the process then finishes the commands of its other steps and {@linkplain
   * ProcessListener#erased ends}. Process IDs and the names of streams and deadlines are not
   * erased. A decision that names two subjects makes its process stuck.
   */
  public <T> ProcessDefinition<S, E> subject(Class<T> type, Function<T, @Nullable String> subject) {
    return since(json -> json.subject(type, subject));
  }

  /**
   * Declares that a deadline was renamed. Deadlines set under the old name remain pending. Declare
   * successive renames in the order in which they happened.
   */
  public ProcessDefinition<S, E> renamedDeadline(String oldName, String newName) {
    var copy = new ProcessDefinition<>(this);
    copy.deadlines.replaceAll((original, current) -> current.equals(oldName) ? newName : current);
    copy.deadlines.put(oldName, newName);
    return copy;
  }

  /**
   * Registers upcasters, which convert stored commands and {@linkplain Action.Remember facts} to
   * their current version. Configure them with the same {@link JsonEvents} methods that are used
   * for events, including {@code stillWriting}, and {@code named} for two records with the same
   * simple name.
   */
  public ProcessDefinition<S, E> since(UnaryOperator<JsonEvents> changes) {
    var copy = new ProcessDefinition<>(this);
    copy.typeChanges = json -> changes.apply(typeChanges.apply(json));
    return copy;
  }

  /**
   * Sets the lease duration, after which a standby worker replaces an unresponsive active worker.
   */
  public ProcessDefinition<S, E> lease(Duration duration) {
    Checks.argument(duration.isPositive(), "the lease duration must be positive");
    var copy = new ProcessDefinition<>(this);
    copy.lease = Timeouts.clamp(duration);
    return copy;
  }

  /**
   * Sets how many processes a {@linkplain ProcessWorker#start started} worker runs at once, from 1
   * (the default) to {@value #MAX_CONCURRENCY}. Each process receives its inputs in order, but the
   * commands of different processes can run in any order. Each running process has its own thread,
   * so the deciders must be thread-safe.
   */
  public ProcessDefinition<S, E> concurrency(int processes) {
    var copy = new ProcessDefinition<>(this);
    copy.concurrency = checkConcurrency("process " + name, processes);
    return copy;
  }

  static int checkConcurrency(String worker, int concurrency) {
    Checks.argument(
        concurrency >= 1 && concurrency <= MAX_CONCURRENCY,
        "the concurrency of "
            + worker
            + " must be between 1 and "
            + MAX_CONCURRENCY
            + ", but is "
            + concurrency);
    return concurrency;
  }

  /**
   * Omits the events that precede the process manager's very first start. Later starts always
   * continue from the checkpoint. A process may then begin with a later event, such as the payment
   * for an older order.
   */
  public ProcessDefinition<S, E> fromNow() {
    var copy = new ProcessDefinition<>(this);
    copy.startingPoint = StartingPoint.NOW;
    return copy;
  }

  /**
   * Delivers all past events at the process manager's very first start, and fires their overdue
   * deadlines at once. Without this method or {@link #fromNow}, that start fails under the
   * conditions of {@link HandlerBuilder#fromStart}.
   */
  public ProcessDefinition<S, E> fromStart() {
    var copy = new ProcessDefinition<>(this);
    copy.startingPoint = StartingPoint.START;
    return copy;
  }

  /**
   * Declares that a process ignores all events after its {@link Action.End}. By default, an event
   * of the type that started the process makes its ID stuck.
   */
  public ProcessDefinition<S, E> ignoresEventsAfterEnd() {
    var copy = new ProcessDefinition<>(this);
    copy.ignoresEventsAfterEnd = true;
    return copy;
  }

  /**
   * Sets how long one call of a decider may take on a {@linkplain ProcessWorker#start started}
   * worker, at least 1 ms. By default, there is no limit. A slower call is interrupted, and its
   * process is stuck. Time spent waiting for the log does not count.
   */
  public ProcessDefinition<S, E> callTimeout(Duration timeout) {
    Checks.argument(
        timeout.compareTo(Duration.ofMillis(1)) >= 0,
        "the call timeout must be at least 1 ms, but is " + timeout);
    var copy = new ProcessDefinition<>(this);
    copy.callTimeout = Timeouts.clamp(timeout);
    return copy;
  }

  /** Sets the limits for each process. The default is {@link ProcessLimits#DEFAULT}. */
  public ProcessDefinition<S, E> limits(ProcessLimits processLimits) {
    var copy = new ProcessDefinition<>(this);
    copy.limits = processLimits;
    return copy;
  }

  /** Returns the name of this definition. */
  public String name() {
    return name;
  }

  /** Returns how many processes a started worker runs at once. */
  public int concurrency() {
    return concurrency;
  }

  // ---- for the worker

  Decider<Input<E>, S, Action> decider() {
    return decider;
  }

  Duration lease() {
    return lease;
  }

  Duration callTimeout() {
    return callTimeout;
  }

  StartingPoint startingPoint() {
    return startingPoint;
  }

  boolean isIgnoringEventsAfterEnd() {
    return ignoresEventsAfterEnd;
  }

  ProcessLimits limits() {
    return limits;
  }

  List<Class<?>> events() {
    return List.copyOf(followed.keySet());
  }

  /**
   * Returns the id of the process that the event belongs to, or null if the event is to be ignored.
   */
  @Nullable String processOf(Object event) {
    for (var entry : followed.entrySet()) {
      if (entry.getKey().isInstance(event)) {
        return entry.getValue().apply(event);
      }
    }
    return null;
  }

  /** Returns the decider that handles the command. */
  Decider<?, ?, ?> deciderOf(Object command) {
    for (var entry : deciders.entrySet()) {
      if (entry.getKey().isInstance(command)) {
        return entry.getValue();
      }
    }
    throw new IllegalStateException(
        """
        no decider is registered for the command %s of the process %s: add one with \
        ProcessDefinition.commands\
        """
            .formatted(command.getClass().getName(), name));
  }

  /** Returns the serializer for commands and facts. */
  ProcessValues json(ValueMapper application) {
    List<Class<?>> classes = new ArrayList<>(deciders.keySet());
    classes.addAll(facts);
    return new ProcessValues(classes, typeChanges, application);
  }

  /** Returns the classes of the commands and facts for which {@link #subject} was not called. */
  List<Class<?>> classesWithoutSubject(ProcessValues json) {
    List<String> declared = json.subjectTypes();
    return Stream.concat(deciders.keySet().stream(), facts.stream())
        .flatMap(ProcessDefinition::leaves)
        .distinct()
        .filter(type -> !declared.containsAll(json.writer().typesOf(type)))
        .toList();
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed() && Modifier.isAbstract(type.getModifiers())
        ? Stream.of(type.getPermittedSubclasses()).flatMap(ProcessDefinition::leaves)
        : Stream.of(type);
  }

  Map<String, String> deadlineRenames() {
    return new TreeMap<>(deadlines);
  }

  String currentDeadlineName(String deadline) {
    return deadlines.getOrDefault(deadline, deadline);
  }
}
