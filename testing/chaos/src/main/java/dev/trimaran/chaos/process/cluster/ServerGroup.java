package dev.trimaran.chaos.process.cluster;

import static java.util.stream.Collectors.joining;

import dev.trimaran.base.file.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;

/**
 * A group of servers that share one directory for their logs and data. The servers can be any
 * programs. The processes are killed by {@link #close} or, on Ctrl-C, by a shutdown hook.
 */
public final class ServerGroup implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** A condition that is polled. An exception ends the wait. */
  @FunctionalInterface
  public interface Condition<E extends Exception> {
    boolean holds() throws E, InterruptedException;
  }

  private final Path directory;
  private final Map<String, ServerProcess> servers = new LinkedHashMap<>();
  private final Thread hook = new Thread(this::killAndDelete, "server-group-shutdown");
  private volatile boolean keepsFiles;
  private boolean closed;

  private ServerGroup(Path directory, boolean keepsFiles) {
    this.directory = directory;
    this.keepsFiles = keepsFiles;
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Creates an empty group in a new directory under {@code parent}. Closing keeps the files. */
  public static ServerGroup in(Path parent, String name) throws IOException {
    try {
      Files.createDirectories(parent);
      return new ServerGroup(Files.createTempDirectory(parent, "trimaran-" + name + "-"), true);
    } catch (FileSystemException e) {
      String reason =
          switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "it is not a directory";
            default -> Objects.requireNonNullElse(e.getReason(), "it cannot be created");
          };
      throw new IOException(
          "cannot store logs and data in " + parent + ": " + reason + "; choose another directory",
          e);
    }
  }

  /**
   * Creates an empty group in a new temporary directory. Closing deletes the files, unless {@link
   * #keepFiles} was called or a wait has failed.
   */
  public static ServerGroup temporary(String name) throws IOException {
    return new ServerGroup(Files.createTempDirectory("trimaran-" + name + "-"), false);
  }

  /** Returns the server with this name. The first call adds the server without starting it. */
  public synchronized ServerProcess server(String name) {
    ServerProcess server =
        servers.computeIfAbsent(
            name, _ -> new ServerProcess(name, directory.resolve(name + ".log")));
    if (closed) {
      server.close();
    }
    return server;
  }

  /** Returns the servers that {@linkplain ServerProcess#shouldRun should run}, oldest first. */
  public List<ServerProcess> running() {
    return servers().stream().filter(ServerProcess::shouldRun).toList();
  }

  private synchronized List<ServerProcess> servers() {
    return List.copyOf(servers.values());
  }

  public List<Long> pids() {
    return running().stream().map(ServerProcess::pid).toList();
  }

  public Path directory() {
    return directory;
  }

  /**
   * Runs a tool to completion, such as a program that creates a data directory.
   *
   * @throws UnavailableException if the tool fails or times out
   */
  public void run(Program tool, Duration timeout) {
    ServerProcess process = server(tool.name());
    process.start(tool);
    if (process.awaitExit(timeout) != 0) {
      throw failure(tool.name() + " failed", List.of(process));
    }
  }

  /** Polls a condition every 50 ms, as {@link #await(String, Duration, Duration, Condition)}. */
  public <E extends Exception> void await(String goal, Duration timeout, Condition<E> condition)
      throws E, InterruptedException {
    await(goal, timeout, POLL_INTERVAL, condition);
  }

  /**
   * Polls a condition until it holds.
   *
   * @param goal describes the condition in the error message, for example "n1 is ready"
   * @throws UnavailableException on a timeout, or as soon as a server that should run has exited.
   *     Only a timeout has a {@link TimeoutException} as its cause
   */
  public <E extends Exception> void await(
      String goal, Duration timeout, Duration interval, Condition<E> condition)
      throws E, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.holds()) {
      List<ServerProcess> crashed = crashed();
      if (!crashed.isEmpty()) {
        throw failure(crashed.getFirst().name() + " exited unexpectedly before " + goal, crashed);
      }
      if (System.nanoTime() - deadline > 0) {
        String reason = "timed out after " + timeout.toSeconds() + " s of waiting until " + goal;
        throw UnavailableException.timedOut(withLogs(reason, running()));
      }
      Thread.sleep(interval);
    }
  }

  private List<ServerProcess> crashed() {
    return running().stream().filter(server -> !server.isAlive()).toList();
  }

  /** Returns the last log lines of the servers that exited unexpectedly, or an empty string. */
  public String crashReport() {
    return tails(crashed());
  }

  private UnavailableException failure(String reason, List<ServerProcess> suspects) {
    return new UnavailableException(withLogs(reason, suspects));
  }

  private String withLogs(String reason, List<ServerProcess> suspects) {
    return reason + "; the logs are in " + keepFiles() + tails(suspects);
  }

  private static String tails(List<ServerProcess> servers) {
    return servers.stream()
        .map(server -> "\n--- " + server.name() + "\n" + server.tail())
        .collect(joining());
  }

  /** Shuts all servers down at the same time, as {@link ServerProcess#shutDown} does. */
  public void shutDown() {
    List<ServerProcess> all = servers();
    all.forEach(ServerProcess::signalStop);
    all.forEach(ServerProcess::shutDown);
  }

  /** Prevents {@link #close} from deleting the logs and data, and returns their directory. */
  public Path keepFiles() {
    keepsFiles = true;
    return directory;
  }

  /** Deletes the logs and data. The servers must have exited. */
  public void deleteFiles() throws IOException {
    FileTrees.delete(directory);
  }

  private void killAll() {
    synchronized (this) {
      closed = true;
    }
    List<ServerProcess> all = servers();
    all.forEach(ServerProcess::close);
    all.forEach(ServerProcess::awaitExit);
  }

  /**
   * Kills all processes and deletes all files. Runs as a shutdown hook if the run is interrupted.
   */
  private void killAndDelete() {
    killAll();
    try {
      deleteFiles();
    } catch (IOException e) {
      // The JVM is shutting down, so leave the files that cannot be deleted.
    }
  }

  /** Kills all servers, waits for them to exit, and deletes the files unless they are kept. */
  @Override
  public void close() {
    killAll();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is already shutting down, so the hook cannot be removed.
    }
    try {
      if (!keepsFiles) {
        deleteFiles();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
