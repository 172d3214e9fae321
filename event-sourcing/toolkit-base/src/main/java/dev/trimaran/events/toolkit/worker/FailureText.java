package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.worker.core.Obstacle;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes a failure in text that every log and database can store. */
public final class FailureText {

  /** Takes the place of the message in a redacted text. See the module's {@code FORMATS.md}. */
  public static final String REDACTED = "[message in the application's log]";

  private static final int MAX_CAUSES = 5;

  /** The toolkit's own exceptions whose messages quote no data. */
  private static final List<Class<?>> HARMLESS =
      List.of(CallTimeoutException.class, ProcessLimitException.class);

  /** The start of {@link Throwable#toString}, unless the application has overridden that method. */
  private static final Pattern CLASS_NAME =
      Pattern.compile("([a-z][\\w.]*\\.[A-Z][\\w$]*|[\\w$]*(Exception|Error))(: |$)");

  private static final Pattern REDACTED_START =
      Pattern.compile("([\\p{javaJavaIdentifierPart}.]+: )?" + Pattern.quote(REDACTED));

  private static final Pattern SQL_STATE = Pattern.compile("[0-9A-Z]{5}");

  private FailureText() {}

  /** Returns up to {@code maxChars} characters. The application's {@code toString} may throw. */
  public static String of(Throwable failure, int maxChars) {
    try {
      return storable(failure.toString(), maxChars);
    } catch (RuntimeException | Error e) {
      return failure.getClass().getName();
    }
  }

  /**
   * Like {@link #of}, but with only the parts that cannot quote data: classes, error codes and code
   * locations.
   */
  public static String redacted(Throwable failure, int maxChars) {
    if (HARMLESS.contains(failure.getClass())) {
      return of(failure, maxChars);
    }
    String start = failure.getClass().getName() + ": " + REDACTED;
    try {
      var text = new StringBuilder(start).append(origin(failure));
      Throwable cause = failure.getCause();
      for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
        text.append("; caused by ").append(cause.getClass().getName()).append(origin(cause));
        cause = cause.getCause();
      }
      return storable(text.toString(), maxChars);
    } catch (RuntimeException | Error e) {
      return start;
    }
  }

  private static String origin(Throwable failure) {
    if (failure instanceof SQLException sql) {
      String state = sql.getSQLState();
      return state != null && SQL_STATE.matcher(state).matches()
          ? " with SQLSTATE " + state
          : " with error code " + sql.getErrorCode();
    }
    return Stream.of(failure.getStackTrace())
        .filter(frame -> !"java.base".equals(frame.getModuleName()))
        .findFirst()
        .map(frame ->
            " at "
                + frame.getMethodName()
                + "("
                + frame.getFileName()
                + ":"
                + frame.getLineNumber()
                + ")")
        .orElse("");
  }

  /** Removes the message from a result of {@link #of}. A redacted text stays as it is. */
  public static String redact(String stored) {
    if (REDACTED_START.matcher(stored).lookingAt()
        || HARMLESS.stream().anyMatch(type -> stored.startsWith(type.getName()))) {
      return stored;
    }
    Matcher name = CLASS_NAME.matcher(stored);
    return name.lookingAt() ? name.group(1) + ": " + REDACTED : REDACTED;
  }

  /** Shortens a text, and replaces NUL characters and unpaired surrogates. */
  public static String storable(String text, int maxChars) {
    var result = new StringBuilder();
    text.codePoints()
        .limit(maxChars)
        .map(c -> c == 0 || Character.getType(c) == Character.SURROGATE ? 0xFFFD : c)
        .forEach(result::appendCodePoint);
    return result.toString();
  }

  /**
   * Returns the clause that a report appends to describe the effect on deadlines, if there is any.
   */
  public static String consequence(StoredBacklog backlog) {
    if (!(backlog.obstacle() instanceof Obstacle.UnreadableEvent(long timeUs))) {
      return "";
    }
    if (timeUs == Settings.NEVER) {
      return "; deadlines do not wait for this event, because it was stuck under an earlier release";
    }
    return "; all deadlines after "
        + Instant.EPOCH.plus(timeUs, ChronoUnit.MICROS)
        + " wait until the event at position "
        + backlog.position()
        + " is readable or skipped";
  }
}
