package dev.trimaran.learn;

import dev.trimaran.learn.grader.Gate;
import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.project.LearnException;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "check",
    description =
        "Compiles your solution and grades it step by step, stopping at the first step that fails.",
    footer = {"%nExample:", "  trimaran learn check --week 1 --step split-vote"})
final class CheckCommand extends ProjectSubcommand {

  private static final String FAILURE_FILE = "failure.ndjson";

  @Option(
      names = "--week",
      paramLabel = "N",
      description =
          "Week to grade. Default: the week that you last set up with 'trimaran learn init'.")
  private @Nullable Integer number;

  @Option(
      names = "--step",
      paramLabel = "NAME",
      description = "Runs only this step, and prints its full trace if it fails.")
  private @Nullable String onlyStep;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Runs the step given by --step with only this random seed, to replay a failure.")
  private @Nullable Long seed;

  @Option(
      names = "--show",
      description =
          "Opens a run of your code in the trace viewer, even if it passes: the failed step,"
              + " the step given by --step, or the week's last story. For weeks 5 to 12, prints the"
              + " run instead.")
  private boolean show;

  /** The run that {@code --show} displays. */
  private Grader.@Nullable Recording shown;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Project project = project();
    Week week = week(number == null ? project.number("week") : number);
    List<Step> steps = onlyStep == null ? Course.steps(week) : List.of(Lab.step(week, onlyStep));
    if (seed != null && (onlyStep == null || steps.getFirst().gate() != Gate.SEEDS)) {
      throw usageError("--seed needs --step, and that step must be one that runs random seeds");
    }
    print("Week %d: %s", week.number(), week.title());
    String name = "lab." + week.exercise();
    try (URLClassLoader loader =
        Compilation.compile(
            project.sources(), project.output().resolve("classes"), List.of(name))) {
      int exitCode = grade(project, week, steps, Class.forName(name, false, loader));
      return show(project) ? exitCode : 1;
    } catch (ClassNotFoundException _) {
      throw new LearnException(Project.source(week.exercise()) + " must declare the class " + name);
    }
  }

  private int grade(Project project, Week week, List<Step> steps, Class<?> solution)
      throws IOException {
    OptionalLong onlySeed = seed == null ? OptionalLong.empty() : OptionalLong.of(seed);
    int earlier = onlyStep == null ? steps.size() - week.steps().size() : 0;
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      switch (verdict(step, solution, onlySeed)) {
        case Verdict.Passed(String note) -> {
          if (i >= earlier) {
            print(row("ok", step) + (note.isEmpty() ? "" : " (" + note + ")"));
          } else if (i == earlier - 1) {
            print("  ok    the %d examples and stories of earlier weeks", earlier);
          }
        }
        case Verdict.Failed failed -> {
          print(row("FAIL", step));
          explain(
              project,
              week,
              step,
              onlyStep == null ? failed : Lab.outOfOrder(week, step, solution, failed));
          saveProgress(project, week, Math.max(0, i - earlier));
          return 1;
        }
      }
    }
    if (onlyStep == null) {
      project.set("hint.for", "");
      saveProgress(project, week, week.steps().size());
      print("%nAll steps of week %d pass. Next: %s", week.number(), next(project, week.number()));
    }
    return 0;
  }

  /**
   * Grades a step, and keeps its run for {@code --show}. A story is preferred to the other kinds of
   * passing steps, because it is short and involves the whole system.
   */
  private Verdict verdict(Step step, Class<?> solution, OptionalLong onlySeed) {
    if (!show) {
      return Grader.grade(step, solution, onlySeed);
    }
    Grader.Recording run = Grader.record(step, solution, onlySeed);
    boolean hasStory = shown != null && !shown.story().lines().isEmpty();
    boolean isBetter = !run.story().lines().isEmpty() && (step.gate() != Gate.SEEDS || !hasStory);
    if (shown == null || isBetter || run.verdict() instanceof Verdict.Failed) {
      shown = run;
    }
    return run.verdict();
  }

  /** Displays the run that was kept for {@code --show}. Returns false if the viewer fails. */
  private boolean show(Project project) throws IOException, InterruptedException {
    if (shown == null) {
      return true;
    }
    Story story = shown.story();
    boolean failed = shown.verdict() instanceof Verdict.Failed;
    if (story.trace().isEmpty()) {
      if (!failed) {
        print(story.lines().isEmpty() ? "\nThis step records no trace." : "\nTrace:");
        story.lines().forEach(line -> print("  " + line));
      }
      return true;
    }
    Path file = project.output().resolve(failed ? FAILURE_FILE : "run.ndjson");
    List<String> command = new ArrayList<>(launch("trace", "open", file.toString()));
    if (failed) {
      command.addAll(List.of("--at", Long.toString(story.micros())));
    } else {
      print("%nviewer:  %s", writeTraceForViewer(story.trace(), file));
    }
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("TRIMARAN_NO_BUILD", "1");
    Process viewer = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(viewer::destroy));
    try (BufferedReader output = viewer.inputReader()) {
      output.lines().forEach(this::print);
    }
    return viewer.waitFor() == 0;
  }

  private static String row(String verdict, Step step) {
    String gate = step.gate().name().toLowerCase(Locale.ROOT);
    return String.format(
        Locale.ROOT, "  %-5s %-9s %-15s %s", verdict, gate, step.name(), step.goal());
  }

  private void saveProgress(Project project, Week week, int passed) throws IOException {
    if (onlyStep == null) {
      project.set("passed." + week.number(), passed);
    }
    project.save();
  }

  private void explain(Project project, Week week, Step step, Verdict.Failed failed)
      throws IOException {
    print("");
    failed.explain(onlyStep != null).forEach(this::print);
    String replay =
        command("check", project) + " --week " + week.number() + " --step " + step.name();
    print(
        "%nreplay:  %s",
        replay + (failed.seed().isEmpty() ? "" : " --seed " + failed.seed().getAsLong()));
    if (!failed.story().trace().isEmpty()) {
      String viewer =
          writeTraceForViewer(failed.story().trace(), project.output().resolve(FAILURE_FILE));
      print("viewer:  %s --at %d", viewer, failed.story().micros());
    }
    print("hint:    %s", command("hint", project));
    String subject = "step " + step.name() + ", " + failed.rule().name();
    if (!subject.equals(project.text("hint.for"))) {
      project.set("hint.for", subject);
      project.set("hint.shown", 0);
    }
    List<String> hints = failed.rule().hints();
    for (int i = 0; i < hints.size(); i++) {
      project.set("hint." + (i + 1), hints.get(i));
    }
  }
}
