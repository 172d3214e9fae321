package dev.trimaran.chaos.process.cluster;

import dev.trimaran.base.Checks;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A server process that can be started, killed, paused and restarted. Signals are sent only to the
 * pid of the process that this object started.
 */
public final class ServerProcess {

  private static final int EXIT_TIMEOUT_SECONDS = 20;

  private final Member member;
  private final List<String> commandLine;
  private final Map<String, String> environment;
  private final Path log;
  private @Nullable Process process;
  private boolean paused;
  private boolean closed;

  ServerProcess(
      Member member, List<String> commandLine, Map<String, String> environment, Path log) {
    this.member = member;
    this.commandLine = commandLine;
    this.environment = environment;
    this.log = log;
  }

  public Member member() {
    return member;
  }

  /**
   * Starts the process and appends its output to its log.
   *
   * @param flags additional flags for this start only
   */
  public synchronized void start(String... flags) {
    Checks.that(process == null || !process.isAlive(), member.name() + " is already running");
    if (closed) {
      return;
    }
    ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(commandLine));
    builder.command().addAll(List.of(flags));
    builder.environment().putAll(environment);
    builder.redirectErrorStream(true);
    builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    paused = false;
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

  /** Sends SIGTERM, and waits until the process has shut down. */
  void stop() {
    signal("-TERM");
    awaitExit();
  }

  /** Waits until the signalled process has exited. */
  public void awaitExit() {
    Process dying;
    synchronized (this) {
      dying = process;
    }
    try {
      Checks.that(
          dying == null || dying.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS),
          member.name() + " did not exit after the signal");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(
          "interrupted while waiting for " + member.name() + " to exit", e);
    }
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

  /** Returns the last lines of the log. */
  public String tail() {
    try {
      List<String> lines = Files.readAllLines(log);
      return "  "
          + String.join("\n  ", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
    } catch (IOException e) {
      return "  (its log cannot be read: " + e.getMessage() + ")";
    }
  }

  private synchronized void signal(String name) {
    Process target = process;
    if (target == null || !target.isAlive()) {
      throw new UnavailableException(member.name() + " is not running");
    }
    try {
      Process kill =
          new ProcessBuilder("kill", name, Long.toString(target.pid()))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (kill.waitFor() != 0) {
        throw new UnavailableException("kill " + name + " failed for " + member.name());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while signalling " + member.name(), e);
    }
  }
}
