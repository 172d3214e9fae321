package dev.trimaran.learn;

import dev.trimaran.learn.finale.Finale;
import dev.trimaran.learn.project.Compilation;
import dev.trimaran.learn.project.LearnException;
import dev.trimaran.learn.project.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
    name = "finale",
    description =
        "Runs the final test of week 4. Your Raft implementation runs as the leader of a cluster"
            + " with two built-in Trimaran nodes, in real processes that are killed and restarted.",
    footer = {"%nExample:", "  trimaran learn finale --dir ~/lab"})
final class FinaleCommand extends ProjectSubcommand {

  private static final String CONSENSUS = "lab.Finale";

  @Override
  public Integer call() throws IOException, InterruptedException {
    Project project = project();
    if (!Files.exists(project.root().resolve(Project.source("Finale")))) {
      throw new LearnException(
          "the finale is the last part of week 4, which this project does not have yet\n"
              + "  next: trimaran learn init 4 DIR");
    }
    Path classes = project.output().resolve("finale");
    Compilation.compile(project.sources(), classes, List.of(CONSENSUS)).close();
    boolean passed = Finale.run(launcher(), CONSENSUS, classes, this::print);
    // Reload the project, because 'trimaran learn check' may have updated the progress file while
    // the finale was running.
    project = project();
    project.set("finale", passed ? 1 : 0);
    project.save();
    print("%nNext: %s", passed ? next(project, 4) : command("check", project) + " --week 4");
    if (passed) {
      print("Optional: %s learn list shows exercises that extend your Raft.", launcherName());
    }
    return passed ? 0 : 1;
  }
}
