package dev.trimaran.learn.grader;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.ConcurrentModificationException;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * One execution of a test step. An attempt creates instances of the learner's class and collects a
 * readable trace of the execution in a {@link Story}.
 */
public final class Attempt {

  /** How a step with random runs treats its seeds. */
  enum Mode {
    /** Records only a failing run, after shortening it. */
    GRADE,
    /** Also records the first seed if all seeds pass. */
    RECORD,
    /** Runs and records the first seed exactly once, without shortening it. */
    ONCE
  }

  private final Class<?> solution;
  private final OptionalLong onlySeed;
  private final Mode mode;
  private final Story story = Story.recording();
  private final AtomicLong progress = new AtomicLong();
  private volatile OptionalLong seed = OptionalLong.empty();
  private volatile String note = "";
  private volatile boolean recording = true;

  Attempt(Class<?> solution, OptionalLong onlySeed, Mode mode) {
    this.mode = mode;
    this.solution = solution;
    this.onlySeed = onlySeed;
  }

  /**
   * Returns a function that creates an instance of the learner's class. The class must implement
   * {@code type} and have a public constructor with a single parameter of type {@code parameter}.
   */
  public <P, T> Function<P, T> factory(Class<T> type, Class<P> parameter) {
    Constructor<?> constructor = constructor(type, parameter);
    return argument -> type.cast(call(constructor, argument));
  }

  /** Creates an instance of the learner's class with its no-argument constructor. */
  public <T> T create(Class<T> type) {
    return type.cast(call(constructor(type)));
  }

  private Constructor<?> constructor(Class<?> type, Class<?>... parameters) {
    String name = solution.getSimpleName();
    CodeRules.SHAPE.require(
        type.isAssignableFrom(solution), "%s does not implement %s", name, type.getSimpleName());
    CodeRules.SHAPE.require(Modifier.isPublic(solution.getModifiers()), "%s is not public", name);
    try {
      return solution.getConstructor(parameters);
    } catch (NoSuchMethodException _) {
      String list = parameters.length == 0 ? "" : parameters[0].getSimpleName();
      throw new Violation(
          CodeRules.SHAPE, "the public constructor " + name + "(" + list + ") is missing");
    }
  }

  private static Object call(Constructor<?> constructor, Object... arguments) {
    try {
      return constructor.newInstance(arguments);
    } catch (InvocationTargetException e) {
      switch (e.getCause()) {
        case RuntimeException unchecked -> throw unchecked;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException("the constructor failed", e);
      }
    } catch (ReflectiveOperationException e) {
      throw new Violation(CodeRules.SHAPE, "the class can't be instantiated: " + e);
    }
  }

  public Story story() {
    return story;
  }

  /** Records a measurement, which is printed next to the step's name if the step passes. */
  public void note(String format, Object... arguments) {
    note = String.format(Locale.ROOT, format, arguments);
  }

  String note() {
    return note;
  }

  Mode mode() {
    return mode;
  }

  OptionalLong onlySeed() {
    return onlySeed;
  }

  /** Returns whether the events of the current run are being added to the {@link Story}. */
  boolean isRecording() {
    return recording;
  }

  /** Records the start of a run with this seed. */
  void startRun(long next, boolean recorded) {
    recording = recorded;
    seed = OptionalLong.of(next);
    progress.incrementAndGet();
  }

  OptionalLong seed() {
    return seed;
  }

  long progress() {
    return progress.get();
  }

  /** Converts an exception into the corresponding rule violation. */
  Violation violation(Throwable thrown) {
    String place = place(thrown.getStackTrace());
    return switch (thrown) {
      case Violation violation -> violation;
      case OutOfMemoryError _ -> new Violation(CodeRules.MEMORY, "the heap is full" + place);
      case StackOverflowError _ -> new Violation(CodeRules.ENDS, "endless recursion" + place);
      case ExceptionInInitializerError e -> violation(requireNonNull(e.getCause()));
      case ConcurrentModificationException _ when place.isEmpty() ->
          new Violation(
              CodeRules.LIVE_VIEW,
              "expected a result that stays the same, got a ConcurrentModificationException when"
                  + " the grader read the result later");
      case ConcurrentModificationException _ ->
          new Violation(CodeRules.CHANGED_WHILE_ITERATING, describe(thrown) + place);
      default -> unexpected(thrown, place);
    };
  }

  /**
   * Distinguishes exceptions from the learner's code, from a method it called, and from the grader.
   */
  private Violation unexpected(Throwable thrown, String place) {
    if (place.isEmpty()) {
      return new Violation(
          CodeRules.UNUSABLE_RESULT,
          "after your method returned, the grader got " + describe(thrown));
    }
    StackTraceElement[] stack = thrown.getStackTrace();
    int own = 0;
    while (!isLearners(stack[own])) {
      own++;
    }
    if (own > 0 && stack[own - 1].getClassName().startsWith("dev.trimaran.")) {
      return new Violation(
          CodeRules.REJECTED_CALL,
          stack[own - 1].getMethodName() + "() threw " + describe(thrown) + place);
    }
    return new Violation(CodeRules.NO_EXCEPTION, "your code threw " + describe(thrown) + place);
  }

  private static String describe(Throwable thrown) {
    String type = thrown.getClass().getSimpleName();
    return thrown.getMessage() == null ? type : type + ": " + thrown.getMessage();
  }

  private boolean isLearners(StackTraceElement frame) {
    return frame.getClassName().startsWith(solution.getPackageName() + ".");
  }

  /** Describes the innermost stack frame in the learner's code, as a suffix for a message. */
  String place(StackTraceElement[] stack) {
    for (StackTraceElement frame : stack) {
      if (isLearners(frame)) {
        return String.format(
            Locale.ROOT,
            ", in %s (%s:%d)",
            frame.getMethodName(),
            frame.getFileName(),
            frame.getLineNumber());
      }
    }
    return "";
  }
}
