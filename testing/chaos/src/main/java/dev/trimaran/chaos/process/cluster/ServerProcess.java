package dev.trimaran.chaos.process.cluster;

import dev.trimaran.base.Checks;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A server process that can be started, killed, paused and restarted. Signals are sent only to the
 * pid of the process that this object started.
 */
public final class ServerProcess {

  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);
  private static final int TAIL_LINES = 20;

  private final String name;
  private final Path log;
  private @Nullable Process process;

  /** The size of the log at the last start, in bytes. */
  private long logOffset;

  private boolean shouldRun;
  private boolean paused;
  private boolean closed;

  ServerProcess(String name, Path log) {
    this.name = name;
    this.log = log;
  }

  public String name() {
    return name;
  }

  /** Starts a process and appends its output to the log. Each start may use another program. */
  public synchronized void start(Program program) {
    Checks.that(!isAlive(), name + " is already running");
    if (closed) {
      return;
    }
    ProcessBuilder builder = new ProcessBuilder(program.command());
    builder.environment().putAll(program.environment());
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    logOffset = log.toFile().length();
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
    shouldRun = true;
    paused = false;
  }

  /**
   * Returns whether the process was started and nobody has awaited its exit. If such a process is
   * not alive, it has exited unexpectedly.
   */
  public synchronized boolean shouldRun() {
    return shouldRun;
  }

  /** Returns whether the process exists, even if it is paused. */
  public synchronized boolean isAlive() {
    return process != null && process.isAlive();
  }

  /** Returns whether the process has exited with a code other than 0. */
  synchronized boolean hasFailed() {
    return process != null && !process.isAlive() && process.exitValue() != 0;
  }

  /** Returns the pid, or -1 if the process is not running. */
  public synchronized long pid() {
    return process != null && process.isAlive() ? process.pid() : -1;
  }

  /** Sends SIGKILL without waiting. Use {@link #awaitExit} to wait for the exit. */
  public synchronized void signalKill() {
    if (process != null) {
      process.destroyForcibly();
      paused = false;
    }
  }

  /** Sends SIGTERM without waiting. */
  public synchronized void signalStop() {
    if (process != null) {
      process.destroy();
    }
  }

  /** Sends SIGTERM, and waits until the process has shut down. */
  void stop() {
    signal("-TERM");
    awaitExit();
  }

  /** Sends SIGTERM and waits. Kills the process if it has not exited after 20 seconds. */
  public void shutDown() {
    signalStop();
    if (!exitsWithin(EXIT_TIMEOUT)) {
      kill();
    }
  }

  /** Sends SIGKILL, and waits for the process to exit. */
  public void kill() {
    signalKill();
    awaitExit();
  }

  /** Waits until the signalled process has exited. */
  public void awaitExit() {
    if (!exitsWithin(EXIT_TIMEOUT)) {
      String message = name + " did not exit after the signal";
      throw new IllegalStateException(message, new TimeoutException(message));
    }
  }

  /**
   * Waits for the process to exit, and returns its exit code.
   *
   * @throws UnavailableException if the timeout expires
   */
  public int awaitExit(Duration timeout) {
    if (!exitsWithin(timeout)) {
      throw UnavailableException.timedOut(
          name + " did not exit within " + timeout.toSeconds() + " s:\n" + tail());
    }
    return started().exitValue();
  }

  private boolean exitsWithin(Duration timeout) {
    Process exiting;
    synchronized (this) {
      exiting = process;
    }
    try {
      if (exiting != null && !exiting.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        return false;
      }
    } catch (InterruptedException e) {
      signalKill();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for " + name + " to exit", e);
    }
    synchronized (this) {
      shouldRun = isAlive();
    }
    return true;
  }

  private synchronized Process started() {
    return Objects.requireNonNull(process, name + " has not been started");
  }

  /** Writes a line to the standard input of the process. */
  public void writeLine(String line) throws IOException {
    started().outputWriter().append(line).append('\n').flush();
  }

  /**
   * Sends SIGSTOP. The process keeps its memory, sockets and view of the cluster, but does not run.
   */
  public synchronized void pause() {
    signal("-STOP");
    paused = true;
  }

  /** Sends SIGCONT if the process is paused. */
  public synchronized void resume() {
    if (paused) {
      signal("-CONT");
      paused = false;
    }
  }

  /** Kills the process and prevents restarts. */
  synchronized void close() {
    closed = true;
    signalKill();
  }

  /** Returns the lines that all starts have logged. */
  public List<String> log() throws IOException {
    return logFrom(0);
  }

  /** Returns the lines that the last start has logged. */
  public synchronized List<String> logSinceStart() throws IOException {
    return logFrom(logOffset);
  }

  private List<String> logFrom(long offset) throws IOException {
    if (!Files.exists(log)) {
      return List.of();
    }
    try (InputStream input = Files.newInputStream(log)) {
      input.skipNBytes(offset);
      return new String(input.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  /** Returns the last lines of the log, indented. */
  public String tail() {
    try {
      List<String> lines = log();
      int from = Math.max(0, lines.size() - TAIL_LINES);
      return "  " + String.join("\n  ", lines.subList(from, lines.size()));
    } catch (IOException e) {
      return "  (its log cannot be read: " + e.getMessage() + ")";
    }
  }

  private synchronized void signal(String option) {
    Process target = process;
    if (target == null || !target.isAlive()) {
      throw new UnavailableException(name + " is not running");
    }
    try {
      Process kill =
          new ProcessBuilder("kill", option, Long.toString(target.pid()))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (kill.waitFor() != 0) {
        throw new UnavailableException("kill " + option + " failed for " + name);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while signalling " + name, e);
    }
  }
}
