package dev.trimaran.learn;

import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** A subcommand that works on a learner's project directory. */
abstract class ProjectSubcommand extends Subcommand {

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "Directory of your project. Default: the current directory.")
  private Path directory = Path.of(".");

  final Project project() throws IOException {
    return Project.find(directory);
  }

  /** Returns the command that the learner should run after all steps of a week have passed. */
  static String next(Project project, int week) {
    if (week == 4 && project.number("finale") == 0) {
      return command("finale", project);
    }
    if (week == Course.LAST) {
      return "nothing; this was the last exercise";
    }
    String init = launcherName() + " learn init " + (week + 1) + " " + displayPath(project.root());
    return week == Course.WEEKS
        ? "you have completed the course. The optional exercises start with " + init
        : init;
  }
}
