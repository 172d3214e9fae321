package dev.trimaran.learn;

import dev.trimaran.learn.grader.Gate;
import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.project.LearnException;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.net.URLClassLoader;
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

  @Override
  public Integer call() throws IOException {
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
      return grade(project, week, steps, Class.forName(name, false, loader));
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
      switch (Grader.grade(step, solution, onlySeed)) {
        case Verdict.Passed(String note) -> {
          if (i >= earlier) {
            print(row("ok", step) + (note.isEmpty() ? "" : " (" + note + ")"));
          } else if (i == earlier - 1) {
            print("  ok    the %d examples and stories of earlier weeks", earlier);
          }
        }
        case Verdict.Failed failed -> {
          print(row("FAIL", step));
          explain(project, week, step, failed);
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
          writeTraceForViewer(failed.story(), project.output().resolve("failure.ndjson"));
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
