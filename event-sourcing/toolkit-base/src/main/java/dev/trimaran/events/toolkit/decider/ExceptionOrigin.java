package dev.trimaran.events.toolkit.decider;

import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the application has thrown an exception on purpose, which rejects a command. Any
 * other exception is a failure, and the command may succeed once its cause is fixed. A rejection
 * cannot be taken back, so an exception of unknown origin counts as a failure.
 *
 * <p>The application is identified by the classes of the command and of its decider. Another class
 * belongs to it if it has the same root package, such as {@code com.acme}, or comes from the same
 * jar or directory. A jar that also contains the toolkit is a fat jar, and proves nothing.
 *
 * @hidden for the toolkit's own packages
 */
public final class ExceptionOrigin {

  /** The JVM and the compiler raise these in the application's frames, without a statement. */
  private static final Set<Class<?>> IMPLICIT =
      Set.of(
          NullPointerException.class,
          ClassCastException.class,
          ArithmeticException.class,
          ArrayIndexOutOfBoundsException.class,
          ArrayStoreException.class,
          NegativeArraySizeException.class,
          IllegalMonitorStateException.class,
          MatchException.class);

  /** The packages are omitted, because a fat jar may have relocated these classes. */
  private static final Pattern VALIDATION =
      Pattern.compile(".*\\.(Assert|Preconditions(Kt.*)?|Validate|Verify)");

  private static final Pattern PLATFORM = Pattern.compile("(java|javax|jdk|sun|kotlin)\\..*");

  /** A reversed domain, with one more part if many projects share it, or else the first part. */
  private static final Pattern ROOT_PACKAGE =
      Pattern.compile(
          "(([a-z]{2}|com|org|net|dev|edu|gov)\\."
              + "((co|com|org|github|gitlab|apache|google|springframework)\\.)?)?[^.]+\\.");

  private static final Set<String> DECIDER_CALLERS =
      Set.of(
          CommandHandler.class.getName(), "dev.trimaran.events.toolkit.process.MonitoredDecider");

  private final @Nullable ClassLoader loader;
  private final List<String> application = new ArrayList<>();

  private ExceptionOrigin(Class<?> command, StackTraceElement[] trace) {
    loader = command.getClassLoader();
    application.add(command.getName());
    // The decider is usually a lambda, so only its frame shows its class.
    for (int i = 1; i < trace.length; i++) {
      String caller = trace[i].getClassName();
      if (caller.startsWith(Decider.class.getName() + "$") || DECIDER_CALLERS.contains(caller)) {
        application.add(trace[i - 1].getClassName());
        break;
      }
    }
    application.removeIf(PLATFORM.asMatchPredicate());
  }

  /** Returns whether the decider of a command has thrown the exception on purpose. */
  public static boolean isDeliberate(RuntimeException thrown, Class<?> command) {
    String type = thrown.getClass().getName();
    // Kotlin's own exceptions, as for an unset lateinit property, are implicit too.
    if (IMPLICIT.contains(thrown.getClass()) || type.startsWith("kotlin.")) {
      return false;
    }
    StackTraceElement[] trace = thrown.getStackTrace();
    var origin = new ExceptionOrigin(command, trace);
    if (origin.isApplication(type)) {
      return true;
    }
    for (StackTraceElement frame : trace) {
      if (!throwsForCaller(frame, thrown)) {
        return origin.isApplication(frame.getClassName());
      }
    }
    return false;
  }

  private static boolean throwsForCaller(StackTraceElement frame, RuntimeException thrown) {
    if (frame.getClassName().startsWith("java.util.Optional")) {
      // A constructor reference leaves no frame. Without a supplier, the JDK adds a message.
      return frame.getMethodName().equals("orElseThrow")
          && !(thrown instanceof NoSuchElementException && thrown.getMessage() != null);
    }
    return VALIDATION.matcher(frame.getClassName()).matches();
  }

  private boolean isApplication(String name) {
    if (application.stream()
        .map(ExceptionOrigin::rootPackage)
        .anyMatch(rootPackage(name)::equals)) {
      return true;
    }
    String source = sourceOf(name);
    return !source.isEmpty()
        && !source.equals(sourceOf(ExceptionOrigin.class.getName()))
        && application.stream().map(this::sourceOf).anyMatch(source::equals);
  }

  private static String rootPackage(String className) {
    Matcher root = ROOT_PACKAGE.matcher(className);
    return root.lookingAt() ? root.group() : "";
  }

  /** Returns the jar or directory of a class, or an empty string if it is unknown. */
  private String sourceOf(String className) {
    try {
      CodeSource source =
          Class.forName(className, false, loader).getProtectionDomain().getCodeSource();
      return source == null || source.getLocation() == null ? "" : source.getLocation().toString();
    } catch (ClassNotFoundException | LinkageError e) {
      return "";
    }
  }
}
