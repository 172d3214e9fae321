package dev.trimaran.benchmarks.harness;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.benchmarks.report.SuiteResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** A subcommand that defines one suite: its options, its rows and its programs. */
public abstract class SuiteCommand implements Callable<Integer> {

  protected static final String TRIMARAN = "trimaran";
  protected static final String RELEASED = SuiteResult.RELEASED;
  private static final String NOBODY = "none";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final RunOptions options = new RunOptions();

  /** Returns the names of all programs that the suite can run. */
  public abstract List<String> programs();

  /** Returns the programs that Trimaran is compared with by default, if they are installed. */
  protected abstract List<String> competitors();

  /**
   * Locates a program.
   *
   * @throws IOException if the program is not installed. The message says how to get it
   */
  protected abstract Contender contender(String name) throws IOException;

  /** Checks the suite's options and returns its rows. */
  protected abstract List<Row> rows();

  /** Describes the workloads and their settings for the report. */
  protected abstract String method();

  protected int defaultRounds() {
    return 3;
  }

  /**
   * Returns the values of a list option or, if there are none, the default for this kind of run.
   */
  protected final <T> List<T> chosen(List<T> given, List<T> quick, List<T> full) {
    if (!given.isEmpty()) {
      return given;
    }
    return isQuick() ? quick : full;
  }

  protected Schedule schedule() {
    return Schedule.NONE;
  }

  protected final boolean isQuick() {
    return options.isQuick;
  }

  /** Returns the launcher of the earlier release or, for any other name, of the current version. */
  protected final Launcher launcher(String name) throws IOException {
    if (name.equals(RELEASED) && options.released.isEmpty()) {
      throw new IOException(
          "comparing with \"released\" requires --released PATH, the trimaran script of that release");
    }
    return Launcher.of(name.equals(RELEASED) ? options.released : options.trimaran);
  }

  /** Returns whether the option appears on the command line. */
  protected final boolean isSpecified(String option) {
    OptionSpec found = spec.findOption(option);
    return found != null && !found.originalStringValues().isEmpty();
  }

  protected static void requireRange(
      String option, List<? extends Number> values, long min, long max) {
    for (Number value : values) {
      Checks.argument(
          min <= value.longValue() && value.longValue() <= max,
          option + " must be from " + min + " to " + max + ", not " + value);
    }
  }

  /**
   * Returns the suite that the options describe. A missing competitor is an error if the options
   * name it, and otherwise becomes a note in the report.
   */
  public final Suite suite(String title) throws IOException {
    int rounds = Objects.requireNonNullElse(options.rounds, isQuick() ? 1 : defaultRounds());
    requireRange("--rounds", List.of(rounds), 1, Integer.MAX_VALUE);
    List<Row> rows = rows().stream().distinct().toList();
    Schedule schedule = schedule();
    boolean isChosen = !options.against.isEmpty();
    Map<String, Contender> contenders = new LinkedHashMap<>();
    List<String> notes = new ArrayList<>();
    List<String> names = names();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      Checks.argument(
          programs().contains(name),
          title + " cannot run " + name + "; choose from " + String.join(", ", programs()));
      int occurrence = Collections.frequency(names.subList(0, i + 1), name);
      try {
        contenders.put(occurrence == 1 ? name : name + "-" + occurrence, contender(name));
      } catch (IOException e) {
        if (i == 0 || isChosen || isSpecified("--" + name) || isSpecified("--libraries")) {
          throw e;
        }
        notes.add("NOT MEASURED: " + e.getMessage());
      }
    }
    String method = method() + (schedule.equals(Schedule.NONE) ? "" : " " + schedule.describe());
    return new Suite(title, method, rounds, schedule, rows, contenders, notes);
  }

  /**
   * Returns the programs to run, starting with the subject. The earlier release comes last, so that
   * a competitor runs next to both versions.
   */
  protected final List<String> names() {
    List<String> names =
        new ArrayList<>(options.against.isEmpty() ? competitors() : options.against);
    if (names.equals(List.of(NOBODY))) {
      names.clear();
    }
    if (names.size() < 2 || !names.getFirst().startsWith(TRIMARAN)) {
      names.addFirst(TRIMARAN);
    }
    if (!options.released.isEmpty() && !names.contains(RELEASED)) {
      names.add(RELEASED);
    }
    return names;
  }

  @Override
  public final Integer call() throws IOException, InterruptedException {
    return options.run(List.of(suite(spec.name())), spec.commandLine());
  }
}
