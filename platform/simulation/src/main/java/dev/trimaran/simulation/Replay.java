package dev.trimaran.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the command that replays a run, and reads the system properties in that command. */
final class Replay {

  private static final String SEED = "sim.seed";
  private static final String FAULTS = "sim.faults";
  private static final String NO_FAULTS = "none";
  private static final String SETTINGS = "/trimaran-simulation.properties";
  private static final String DEFAULT_COMMAND = "mvn test -Dtest={test}";
  private static final Pattern TEST_CLASS = Pattern.compile("(Test\\w+|\\w+(Tests?|IT))(\\$.*)?");

  private Replay() {}

  /** Returns the seed that the user has selected, if any. */
  static Optional<Long> seed() {
    return Optional.ofNullable(read(SEED, "-?\\d{1,19}", "an integer")).map(Long::valueOf);
  }

  /** Returns the faults that the user has selected for this seed, if any. */
  static Optional<List<Integer>> faults(long seed) {
    String value =
        read(FAULTS, NO_FAULTS + "|\\d{1,9}(,\\d{1,9})*+", "a list such as 3,7, or none");
    if (value != null && seed().isEmpty()) {
      throw new IllegalArgumentException(
          "-Dsim.faults selects faults of one seed, so it also needs -Dsim.seed");
    }
    if (value == null || seed().orElseThrow() != seed) {
      return Optional.empty();
    }
    return Optional.of(
        value.equals(NO_FAULTS)
            ? List.of()
            : Arrays.stream(value.split(",")).map(Integer::valueOf).toList());
  }

  static int count(String property, int defaultValue) {
    String value = read(property, "\\d{1,9}", "a number from 0 to 999999999");
    return value == null ? defaultValue : Integer.parseInt(value);
  }

  private static @Nullable String read(String property, String pattern, String expected) {
    String value = System.getProperty(property);
    if (value != null && !value.matches(pattern)) {
      throw new IllegalArgumentException(
          "-D%s must be %s, but is '%s'".formatted(property, expected, value));
    }
    return value;
  }

  static String faultsFlag(List<Integer> faults) {
    String list = faults.stream().map(String::valueOf).collect(Collectors.joining(","));
    return "-D" + FAULTS + "=" + (faults.isEmpty() ? NO_FAULTS : list);
  }

  /** Returns the command that runs the current test with the seed of {@code run}. */
  static String command(ScenarioRun run) {
    return template().replace("{test}", test(run.failure()))
        + " -D"
        + SEED
        + "="
        + run.simulation().seed();
  }

  private static String template() {
    Properties settings = new Properties();
    try (InputStream in = Replay.class.getResourceAsStream(SETTINGS)) {
      if (in != null) {
        settings.load(in);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + SETTINGS, e);
    }
    return settings.getProperty("replay", DEFAULT_COMMAND);
  }

  /**
   * Finds the test method, which is the outermost frame of a test class in the failure's stack. If
   * the seed ran on a worker thread, that frame is not a test method, and only the class is known.
   */
  private static String test(@Nullable Throwable failure) {
    StackTraceElement[] stack =
        Stream.of(failure == null ? new Throwable() : failure, new Throwable())
            .flatMap(thrown -> Arrays.stream(thrown.getStackTrace()))
            .toArray(StackTraceElement[]::new);
    for (int i = stack.length - 1; i >= 0; i--) {
      String qualified = stack[i].getClassName();
      String name = qualified.substring(qualified.lastIndexOf('.') + 1);
      if (TEST_CLASS.matcher(name).matches() && !isTestRunner(qualified)) {
        boolean isTestMethod =
            i + 1 < stack.length
                && stack[i + 1].getClassName().contains(".reflect.")
                && !name.contains("$");
        return name.replaceFirst("\\$.*", "")
            + (isTestMethod ? "#" + stack[i].getMethodName() : "");
      }
    }
    return "TEST_CLASS";
  }

  private static boolean isTestRunner(String className) {
    return Stream.of("org.junit.", "org.testng.", "org.apache.maven.", "org.gradle.")
        .anyMatch(className::startsWith);
  }
}
