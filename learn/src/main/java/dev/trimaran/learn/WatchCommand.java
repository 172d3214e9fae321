package dev.trimaran.learn;

import dev.trimaran.learn.project.Project;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/**
 * The {@code watch} subcommand. It runs each check in a new process, because a thread that is stuck
 * in the learner's code can be stopped only by exiting its process.
 */
@Command(
    name = "watch",
    description = "Runs the check every time you save a file, until you press Ctrl-C.")
final class WatchCommand extends ProjectSubcommand {

  private static final long POLL_MILLIS = 300;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Project project = project();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
    String checked = null;
    while (true) {
      String now = fingerprint(project);
      if (!now.equals(checked)) {
        checked = now;
        var check =
            new ProcessBuilder(launch("learn", "check", "--dir", project.root().toString()));
        check.environment().put("TRIMARAN_NO_BUILD", "1");
        check.inheritIO().start().waitFor();
        print("%n--- Watching %s. Press Ctrl-C to stop. ---", displayPath(project.sources()));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static String fingerprint(Project project) throws IOException {
    int week = Project.find(project.root()).number("week");
    try (Stream<Path> files = Files.walk(project.sources())) {
      return week
          + files
              .filter(file -> file.toString().endsWith(".java"))
              .sorted()
              .map(file -> file + " " + file.toFile().lastModified() + " " + file.toFile().length())
              .collect(Collectors.joining("\n"));
    } catch (UncheckedIOException | NoSuchFileException _) {
      return ""; // an editor is replacing a file, and the next poll will see it
    }
  }
}
