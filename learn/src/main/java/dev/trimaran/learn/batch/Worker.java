package dev.trimaran.learn.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.learn.batch.Result.Outcome;
import dev.trimaran.learn.grader.Gate;
import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.project.LearnException;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.File;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The process that runs one student's code. Only {@link Batch} starts it. */
final class Worker {

  static final String RESULTS = "results";

  private final Path project;
  private final Path scratch;
  private final long firstSeed;
  private final long seedCount;

  /** The number of steps that earlier workers have graded and that are still to be skipped. */
  private int skip;

  private Worker(String[] args) {
    project = Path.of(args[0]);
    scratch = Path.of(args[1]);
    firstSeed = Long.parseLong(args[2]);
    seedCount = Long.parseLong(args[3]);
    skip = Integer.parseInt(args[4]);
  }

  /** Takes the arguments PROJECT SCRATCH FIRST_SEED SEED_COUNT SKIP WEEK... */
  public static void main(String[] args) throws IOException {
    var worker = new Worker(args);
    for (String week : Stream.of(args).skip(5).toList()) {
      worker.grade(Course.week(Integer.parseInt(week)));
    }
    stop();
  }

  private static void stop() {
    Runtime.getRuntime().halt(0);
  }

  private void grade(Week week) throws IOException {
    List<Step> steps = week.steps().stream().skip(skip).toList();
    skip -= week.steps().size() - steps.size();
    if (steps.isEmpty()) {
      return;
    }
    String file = Project.source(week.exercise());
    if (!Files.isRegularFile(project.resolve(file))) {
      report(Result.of(Outcome.MISSING, "there is no file " + file), steps.size());
      return;
    }
    String name = "lab." + week.exercise();
    Path sources = project.resolve(Project.SOURCES);
    try (URLClassLoader loader =
        Compilation.compile(sources, scratch.resolve("classes"), List.of(name))) {
      Class<?> solution = Class.forName(name, false, loader);
      for (Step step : steps) {
        Result result = grade(step, solution);
        report(result, 1);
        if (result.outcome() == Outcome.FAIL && isDamaged(result)) {
          stop();
        }
      }
    } catch (LearnException e) {
      String message = String.valueOf(e.getMessage()).replace(project + File.separator, "");
      report(Result.of(Outcome.COMPILE_ERROR, message.replaceFirst("\n", ": ")), steps.size());
    } catch (ClassNotFoundException _) {
      report(Result.of(Outcome.COMPILE_ERROR, file + " must declare " + name), steps.size());
    }
  }

  /** A stuck thread or a full heap would affect the following steps, which need a new process. */
  private static boolean isDamaged(Result failure) {
    return List.of("Every Call Ends", "Bounded Memory").contains(failure.rule());
  }

  private Result grade(Step step, Class<?> solution) {
    Verdict verdict = Grader.grade(step, solution, OptionalLong.empty());
    long extra = step.gate() == Gate.SEEDS ? seedCount : 0;
    for (long i = 0; i < extra && verdict instanceof Verdict.Passed; i++) {
      verdict = Grader.grade(step, solution, OptionalLong.of(firstSeed + i));
    }
    if (verdict instanceof Verdict.Failed failed) {
      String seed = failed.seed().isPresent() ? String.valueOf(failed.seed().getAsLong()) : "";
      return new Result(Outcome.FAIL, failed.rule().name(), seed, failed.detail());
    }
    return Result.of(Outcome.PASS, "");
  }

  private void report(Result result, int steps) throws IOException {
    byte[] lines = (result.encode() + "\n").repeat(steps).getBytes(UTF_8);
    Files.write(scratch.resolve(RESULTS), lines, StandardOpenOption.APPEND);
  }
}
