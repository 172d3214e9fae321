package dev.trimaran.learn;

import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "init",
    description =
        "Creates a Maven project for a week, or adds the week to your project. Existing files are"
            + " never overwritten.",
    footer = {"%nExample:", "  trimaran learn init 1 ~/lab"})
final class InitCommand extends Subcommand {

  @Parameters(index = "0", paramLabel = "WEEK", description = "Number of the week, from 1 to 12.")
  private int number;

  @Parameters(
      index = "1",
      paramLabel = "DIR",
      description = "A new or empty directory, or your existing project.")
  private Path directory = Path.of(".");

  @Override
  public Integer call() throws IOException {
    Week week = week(number);
    Project project = Project.init(directory, week);
    Path lesson = launcher().resolveSibling(week.page());
    print("Week %d: %s (about %d hours)", number, week.title(), week.hours());
    print(
        "  read   %s",
        Files.exists(lesson) ? displayPath(lesson) : week.page() + " in the Trimaran repository");
    print("  write  %s", displayPath(project.root().resolve(Project.source(week.exercise()))));
    print("  run    %s", command("check", project));
    return 0;
  }
}
