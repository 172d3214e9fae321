package dev.trimaran.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.learn.batch.Batch;
import dev.trimaran.learn.batch.Csv;
import dev.trimaran.learn.batch.Result;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.project.LearnException;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "grade",
    description = {
      "For teachers: grades every step of several projects, and writes the results as CSV.",
      "Each project runs in its own process, with your permissions. This is not a sandbox."
    },
    footer = {
      "%nExample:",
      "  trimaran learn grade --week 1,2 --seeds 70001-70500 --csv steps.csv class/*"
    })
final class GradeCommand extends Subcommand {

  private static final Pattern SEED_RANGE = Pattern.compile("(\\d{1,18})(?:-(\\d{1,18}))?");

  @Parameters(arity = "1..*", paramLabel = "DIR", description = "The project of each student.")
  private List<Path> projects = new ArrayList<>();

  @Option(
      names = "--week",
      split = ",",
      paramLabel = "N",
      description =
          "Weeks to grade. Default: weeks 1 to 12, and each optional exercise that is in at least"
              + " one project.")
  private List<Integer> numbers = new ArrayList<>();

  @Option(
      names = "--seeds",
      paramLabel = "FIRST-LAST",
      description = "Your own seeds, which each random step runs after its usual seeds.")
  private @Nullable String seeds;

  @Option(
      names = "--csv",
      paramLabel = "FILE",
      description = "File for one row per student and step. Default: standard output.")
  private @Nullable Path csv;

  @Option(
      names = "--summary",
      paramLabel = "FILE",
      description = "File for one row per student, with the number of passed steps in each week.")
  private @Nullable Path summary;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Maximum elapsed time of one step, in seconds. Default: ${DEFAULT-VALUE}.")
  private int timeoutSeconds = 300;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Batch batch = batch();
    List<Week> weeks = weeks();
    for (Path project : projects) {
      if (!Files.exists(project)) {
        throw usageError(project + " does not exist; each DIR must be a student's project");
      }
    }
    if (csv != null
        && summary != null
        && csv.toAbsolutePath().normalize().equals(summary.toAbsolutePath().normalize())) {
      throw usageError("--csv and --summary must name different files");
    }
    Compilation.requireCompiler();
    create(csv);
    create(summary);
    writeStep(List.of("student", "week", "step", "result", "rule", "seed", "detail"));
    List<Object> header = new ArrayList<>(List.of("student"));
    weeks.forEach(
        week -> header.add("week " + week.number() + " (of " + week.steps().size() + ")"));
    header.add("total (of " + requiredSteps(weeks) + ")");
    append(summary, header);
    for (Path project : projects) {
      report(project, weeks, batch.grade(project, weeks).iterator());
    }
    return 0;
  }

  private Batch batch() {
    if (timeoutSeconds < 1) {
      throw usageError("--timeout must be at least 1 second");
    }
    Duration timeout = Duration.ofSeconds(timeoutSeconds);
    if (seeds == null) {
      return new Batch(0, 0, timeout);
    }
    Matcher range = SEED_RANGE.matcher(seeds);
    if (range.matches()) {
      long first = Long.parseLong(range.group(1));
      long last = range.group(2) == null ? first : Long.parseLong(range.group(2));
      if (first <= last) {
        return new Batch(first, last - first + 1, timeout);
      }
    }
    throw usageError("--seeds must be an ascending range such as 70001-70500, not '" + seeds + "'");
  }

  private List<Week> weeks() {
    if (!numbers.isEmpty()) {
      return numbers.stream().distinct().sorted().map(this::week).toList();
    }
    return IntStream.rangeClosed(1, Course.LAST)
        .mapToObj(this::week)
        .filter(week -> !Course.isOptional(week.number()) || isStarted(week))
        .toList();
  }

  private boolean isStarted(Week week) {
    String file = Project.source(week.exercise());
    return projects.stream().anyMatch(project -> Files.exists(project.resolve(file)));
  }

  private static int requiredSteps(List<Week> weeks) {
    return weeks.stream()
        .filter(week -> !Course.isOptional(week.number()))
        .mapToInt(week -> week.steps().size())
        .sum();
  }

  private void report(Path project, List<Week> weeks, Iterator<Result> results) throws IOException {
    List<Object> scores = new ArrayList<>(List.of(project.toString()));
    int total = 0;
    int optional = 0;
    for (Week week : weeks) {
      int passed = 0;
      for (Step step : week.steps()) {
        Result result = results.next();
        passed += result.outcome() == Result.Outcome.PASS ? 1 : 0;
        writeStep(
            List.of(
                project.toString(),
                week.number(),
                step.name(),
                result.outcome().label(),
                result.rule(),
                result.seed(),
                result.detail()));
      }
      scores.add(passed);
      if (Course.isOptional(week.number())) {
        optional += passed;
      } else {
        total += passed;
      }
    }
    scores.add(total);
    append(summary, scores);
    String extra = optional == 0 ? "" : ", and " + optional + " optional steps";
    printProgress(
        displayPath(project)
            + ": "
            + total
            + " of "
            + requiredSteps(weeks)
            + " steps pass"
            + extra);
  }

  private void writeStep(List<?> cells) throws IOException {
    if (csv == null) {
      print(Csv.row(cells));
    }
    append(csv, cells);
  }

  /** Creates an output file before grading starts, so that a wrong path fails at once. */
  private static void create(@Nullable Path file) {
    try {
      if (file != null) {
        Files.write(file, new byte[0]);
      }
    } catch (IOException _) {
      throw new LearnException(
          "cannot write " + file + "\n  next: name a file in an existing, writable directory");
    }
  }

  private static void append(@Nullable Path file, List<?> cells) throws IOException {
    if (file != null) {
      Files.write(file, (Csv.row(cells) + "\n").getBytes(UTF_8), StandardOpenOption.APPEND);
    }
  }
}
