package dev.trimaran.operations.local.layout;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.base.file.Platform;
import dev.trimaran.client.retry.Retry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks a node's process through a file that holds its pid and start time. The start time
 * distinguishes the process from a later process that reuses the pid.
 */
public final class NodeProcess {

  /**
   * Maximum difference between two readings of a process's start time. The readings can differ if
   * the wall clock is adjusted between them.
   */
  private static final Duration START_TOLERANCE = Duration.ofSeconds(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** The state of a node's process. */
  public enum State {
    /** The process is running. */
    RUNNING,
    /** The node was stopped or has never been started. */
    STOPPED,
    /** The node should be running, but its process has exited. */
    DEAD
  }

  private final Path file;
  private final Liveness liveness;

  public NodeProcess(Path file) {
    this(file, new Liveness());
  }

  NodeProcess(Path file, Liveness liveness) {
    this.file = file;
    this.liveness = liveness;
  }

  public void record(ProcessHandle handle) throws IOException {
    record(handle, handle.info().startInstant().orElseGet(Instant::now));
  }

  /** Records the process with the given wall-clock start time. */
  void record(ProcessHandle handle, Instant start) throws IOException {
    // No process survives a power failure, and an fsync would prolong the time in which a killed
    // command leaves an unrecorded node.
    Files.writeString(file, handle.pid() + "\n" + start + "\n" + liveness.startTime(handle.pid()));
  }

  /** Makes sure that {@link #stop} reaches a server that starts with this environment. */
  public void prepareStart(Map<String, String> environment) throws IOException {
    if (Platform.isWindows()) {
      Files.deleteIfExists(stopFile());
      environment.put("TRIMARAN_STOP_FILE", stopFile().toAbsolutePath().toString());
    }
  }

  /** Asks a running server to shut down gracefully. On Windows, a signal would kill it. */
  public void stop() throws IOException {
    Optional<ProcessHandle> process = running();
    if (process.isPresent() && Platform.isWindows()) {
      Files.write(stopFile(), new byte[0]);
    } else {
      process.ifPresent(ProcessHandle::destroy);
    }
  }

  private Path stopFile() {
    return file.resolveSibling("stop");
  }

  public void deletePidFile() throws IOException {
    DurableFiles.delete(file);
  }

  public State state() {
    if (!Files.exists(file)) {
      return State.STOPPED;
    }
    return running().isPresent() ? State.RUNNING : State.DEAD;
  }

  /** Returns the process if it is running. */
  public Optional<ProcessHandle> running() {
    List<String> lines;
    try {
      lines = Files.readAllLines(file);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (lines.size() < 2) {
      return Optional.empty();
    }
    return ProcessHandle.of(Long.parseLong(lines.get(0)))
        .filter(this::isRunning)
        .filter(handle -> isSameStart(handle, lines));
  }

  /** Waits up to {@code timeout} for the process to exit, and returns whether it has. */
  public boolean awaitExit(Duration timeout) throws InterruptedException {
    return Retry.every(POLL_INTERVAL).within(timeout).until(() -> running().isEmpty());
  }

  /** Returns whether the process has not exited yet. */
  private boolean isRunning(ProcessHandle handle) {
    try {
      return liveness.isRunning(handle);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns whether the process has the recorded start time. The kernel's start time is compared if
   * it was recorded. The JDK's start time is only a fallback, because it changes when the wall
   * clock is adjusted.
   */
  private boolean isSameStart(ProcessHandle handle, List<String> recorded) {
    if (recorded.size() > 2) {
      try {
        return recorded.get(2).equals(liveness.startTime(handle.pid()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    Instant recordedStart = Instant.parse(recorded.get(1));
    Optional<Instant> start = handle.info().startInstant();
    return start.isPresent()
        && Duration.between(recordedStart, start.get()).abs().compareTo(START_TOLERANCE) <= 0;
  }
}
