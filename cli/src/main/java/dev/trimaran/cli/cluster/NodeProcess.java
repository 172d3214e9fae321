package dev.trimaran.cli.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What is known of one node's process: a file with its pid and start time. The start time tells the
 * process from a later one that was given the same pid.
 */
final class NodeProcess {

  /** How much two readings of one process's start may differ: the wall clock may be corrected. */
  private static final Duration START_TOLERANCE = Duration.ofSeconds(2);

  /** How a node is. */
  enum State {
    /** Its process runs. */
    RUNNING,
    /** It was stopped, or never started. */
    STOPPED,
    /** It should run, but its process is gone. */
    DEAD
  }

  private final Path file;
  private final Liveness liveness;

  NodeProcess(Path file) {
    this(file, new Liveness());
  }

  NodeProcess(Path file, Liveness liveness) {
    this.file = file;
    this.liveness = liveness;
  }

  void record(ProcessHandle handle) throws IOException {
    record(handle, handle.info().startInstant().orElseGet(Instant::now));
  }

  /**
   * @param start by the wall clock as it was then
   */
  void record(ProcessHandle handle, Instant start) throws IOException {
    Files.writeString(file, handle.pid() + "\n" + start + "\n" + liveness.start(handle.pid()));
  }

  void forget() throws IOException {
    Files.deleteIfExists(file);
  }

  State state() {
    if (!Files.exists(file)) {
      return State.STOPPED;
    }
    return running().isPresent() ? State.RUNNING : State.DEAD;
  }

  /** The process, if it runs. */
  Optional<ProcessHandle> running() {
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

  /** Whether the process has not ended yet. */
  boolean isRunning(ProcessHandle handle) {
    try {
      return liveness.isRunning(handle);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The JDK reckons a start from the wall clock of today: where the kernel says it, that counts.
   */
  private boolean isSameStart(ProcessHandle handle, List<String> recorded) {
    if (recorded.size() > 2) {
      try {
        return recorded.get(2).equals(liveness.start(handle.pid()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    Instant then = Instant.parse(recorded.get(1));
    Optional<Instant> start = handle.info().startInstant();
    return start.isPresent()
        && Duration.between(then, start.get()).abs().compareTo(START_TOLERANCE) <= 0;
  }
}
