package dev.trimaran.learn.batch;

import dev.trimaran.base.file.FileTrees;
import dev.trimaran.learn.batch.Result.Outcome;
import dev.trimaran.learn.grader.Week;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Grades projects in worker processes, without writing to the projects.
 *
 * @param firstSeed the first of the teacher's seeds, which run after a step's own seeds
 * @param seedCount the number of the teacher's seeds, or 0
 * @param timeout the maximum elapsed time of one step, for a hang that the grader does not detect
 */
public record Batch(long firstSeed, long seedCount, Duration timeout) {

  private static final long POLL_MILLIS = 200;

  /** The flags of {@code trimaran learn}, so that a student's own check has the same heap. */
  private static final List<String> JVM_FLAGS =
      List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");

  /** Returns one result for each step of each week, in order. */
  public List<Result> grade(Path project, List<Week> weeks)
      throws IOException, InterruptedException {
    int steps = weeks.stream().mapToInt(week -> week.steps().size()).sum();
    List<Result> results = new ArrayList<>();
    Path scratch = Files.createTempDirectory("trimaran-grade");
    try {
      while (results.size() < steps) {
        results.addAll(runWorker(command(project, scratch, results.size(), weeks), scratch));
      }
    } finally {
      try {
        FileTrees.delete(scratch);
      } catch (IOException _) {
        // A file that the student's code has made undeletable must not cost the results.
      }
    }
    return List.copyOf(results.subList(0, steps));
  }

  private List<String> command(Path project, Path scratch, int skip, List<Week> weeks) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_FLAGS);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Worker.class.getName()));
    Stream.of(project.toAbsolutePath().normalize(), scratch, firstSeed, seedCount, skip)
        .forEach(argument -> command.add(String.valueOf(argument)));
    weeks.forEach(week -> command.add(String.valueOf(week.number())));
    return command;
  }

  /**
   * Returns at least one result. A crash or a timeout is the result of the step that was running.
   */
  private List<Result> runWorker(List<String> command, Path scratch)
      throws IOException, InterruptedException {
    Path file = Files.write(scratch.resolve(Worker.RESULTS), new byte[0]);
    Process worker =
        new ProcessBuilder(command)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
    var onExit = new Thread(worker::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(onExit);
    boolean exited;
    try {
      worker.getOutputStream().close();
      exited = awaitExit(worker, file);
    } finally {
      worker.destroyForcibly().waitFor();
      Runtime.getRuntime().removeShutdownHook(onExit);
    }
    List<Result> results = new ArrayList<>();
    Files.readAllLines(file).forEach(line -> results.add(Result.decode(line)));
    // A worker that exits with 0 after some results is restarted. If the student's code caused
    // that exit, the next worker exits without any result, and the step is then reported here.
    if (!exited) {
      String detail = "the step did not finish within " + timeout.toSeconds() + " s (--timeout)";
      results.add(Result.of(Outcome.TIMEOUT, detail));
    } else if (results.isEmpty() || worker.exitValue() != 0) {
      String detail = "the JVM exited with code " + worker.exitValue() + " during this step";
      results.add(Result.of(Outcome.CRASH, detail));
    }
    return results;
  }

  /** Returns false if the worker has reported no result for longer than the timeout. */
  private boolean awaitExit(Process worker, Path results) throws IOException, InterruptedException {
    long size = 0;
    long idleMillis = 0;
    while (!worker.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
      long now = Files.size(results);
      idleMillis = now == size ? idleMillis + POLL_MILLIS : 0;
      size = now;
      if (idleMillis >= timeout.toMillis()) {
        return false;
      }
    }
    return true;
  }
}
