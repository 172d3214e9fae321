package dev.trimaran.benchmarks.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A server that runs as a child process and writes its output to a log. A shutdown hook kills it if
 * this process exits without stopping it.
 */
public final class ServerProcess {

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
  private static final int TAIL_LINES = 5;

  private final Process process;
  private final Path log;
  private final Thread atExit;

  private ServerProcess(Process process, Path log) {
    this.process = process;
    this.log = log;
    this.atExit = new Thread(process::destroyForcibly);
  }

  /** Starts a program; its output is appended to {@code log}. */
  public static ServerProcess start(List<String> command, Path log) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    var server = new ServerProcess(process, log);
    Runtime.getRuntime().addShutdownHook(server.atExit);
    return server;
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  public Path log() {
    return log;
  }

  /** Returns the last lines of the log, each indented and preceded by a line break. */
  public String tail() throws IOException {
    List<String> lines = Files.readAllLines(log);
    int from = Math.max(0, lines.size() - TAIL_LINES);
    return "\n  " + String.join("\n  ", lines.subList(from, lines.size()));
  }

  /** Sends SIGTERM without waiting. */
  public void requestStop() {
    process.destroy();
  }

  /** Kills the process and waits for it to exit. */
  public void kill() {
    process.destroyForcibly();
    stop();
  }

  /** Sends SIGTERM and waits. Kills the process if it has not exited after 20 seconds. */
  public void stop() {
    process.destroy();
    try {
      if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly().waitFor();
      }
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    } catch (IllegalStateException e) {
      // The JVM is shutting down, so the hook cannot be removed. Running it is harmless.
      process.destroyForcibly();
    }
  }
}
