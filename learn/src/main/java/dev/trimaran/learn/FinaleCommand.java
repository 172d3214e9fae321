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
    description = "Lets your Raft lead two production nodes, as real processes that get killed.")
final class FinaleCommand extends ProjectVerb {

  private static final String CONSENSUS = "lab.Finale";

  @Override
  public Integer call() throws IOException, InterruptedException {
    Project project = project();
    if (!Files.exists(project.root().resolve(Project.source("Finale")))) {
      throw new LearnException("the finale ends week 4\n  next: trimaran learn init 4 DIR");
    }
    Path classes = project.output().resolve("finale");
    Compilation.compile(project.sources(), classes, List.of(CONSENSUS)).close();
    boolean passed = Finale.run(launcher(), CONSENSUS, classes, this::say);
    project = project(); // a check may have run meanwhile
    project.set("finale", passed ? 1 : 0);
    project.save();
    say("%nNext: %s", passed ? next(project, 4) : command("check", project) + " --week 4");
    return passed ? 0 : 1;
  }
}
