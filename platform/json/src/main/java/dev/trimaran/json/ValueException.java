package dev.trimaran.json;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** A value cannot be stored, or stored JSON cannot be read, without changing the value. */
public final class ValueException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** A cycle has a path of hundreds of steps. */
  private static final int MAX_PATH_STEPS = 8;

  private final String reason;
  private final String advice;

  ValueException(String reason, String advice, @Nullable Throwable cause) {
    super(advice.isEmpty() ? reason : reason + ": " + advice, cause);
    this.reason = reason;
    this.advice = advice;
  }

  /**
   * Describes a failure of Jackson or of the application's code, with the field that it concerns.
   */
  static String describe(Class<?> root, RuntimeException failure) {
    if (!(failure instanceof JacksonException jackson)) {
      return String.valueOf(failure.getMessage());
    }
    List<JacksonException.Reference> path = jackson.getPath();
    String steps =
        path.stream()
            .limit(MAX_PATH_STEPS)
            .map(step ->
                step.getPropertyName() == null || step.from() instanceof Map
                    ? "[" + (step.getIndex() < 0 ? "key" : step.getIndex()) + "]"
                    : "." + step.getPropertyName())
            .collect(joining());
    return (path.isEmpty() ? "" : "at " + root.getSimpleName() + steps + ", ")
        + jackson.getOriginalMessage();
  }

  /** Returns what is wrong. */
  public String reason() {
    return reason;
  }

  /** Returns the way forward, or an empty text if the reason includes it. */
  public String advice() {
    return advice;
  }

  /** Returns whether the stored JSON both lacks a field and has an unknown one. */
  public boolean isPossibleRename() {
    return getCause() instanceof ClassChanges.PossibleRename;
  }
}
