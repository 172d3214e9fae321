package dev.trimaran.learn;

import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.Project;
import dev.trimaran.learn.week.Course;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "handout",
    description =
        "For teachers: creates a project to give to students. It has the lessons, the skeletons,"
            + " the interfaces and the grader, and no solutions.",
    footer = {"%nExample:", "  trimaran learn handout --week 1,2,3,4 raft-lab"})
final class HandoutCommand extends Subcommand {

  @Parameters(paramLabel = "DIR", description = "A new or empty directory.")
  private Path directory = Path.of(".");

  @Option(
      names = "--week",
      split = ",",
      paramLabel = "N",
      description = "Weeks whose skeletons and tests are included. Default: weeks 1 to 12.")
  private List<Integer> numbers = new ArrayList<>();

  @Override
  public Integer call() throws IOException {
    List<Integer> selected =
        numbers.isEmpty()
            ? IntStream.rangeClosed(1, Course.WEEKS).boxed().toList()
            : numbers.stream().distinct().sorted().toList();
    List<Week> weeks = selected.stream().map(this::week).toList();
    Project project = Project.handout(directory, weeks);
    print("Wrote the handout for weeks %s to %s.", selected, displayPath(project.root()));
    print("Students can grade it with Maven alone. To run the lessons' commands, they also need");
    print("the archive that `trimaran package` creates. Do not give them the Trimaran repository,");
    print("because its tests contain the solutions.");
    return 0;
  }
}
