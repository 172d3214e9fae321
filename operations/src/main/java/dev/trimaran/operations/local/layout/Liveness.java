package dev.trimaran.operations.local.layout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Determines whether a process is running and when it started.
 *
 * <p>A process that has exited remains in the process table as a zombie until its parent collects
 * the exit code. The init process of some containers never collects exit codes, so a node that is
 * killed there remains a zombie indefinitely. The JDK reports a zombie as alive, whereas this class
 * reports it as exited.
 */
final class Liveness {

  /** Index of the start time in the list returned by {@link #fields}. */
  private static final int START_TIME_FIELD = 19;

  private final Path procDirectory;

  Liveness() {
    this(Path.of("/proc"));
  }

  /**
   * Creates an instance that reads the process table from the given directory instead of /proc, for
   * tests. If the directory does not exist, this class relies on the JDK alone.
   */
  Liveness(Path procDirectory) {
    this.procDirectory = procDirectory;
  }

  boolean isRunning(ProcessHandle handle) throws IOException {
    try {
      return handle.isAlive() && !isZombie(handle.pid());
    } catch (IOException e) {
      if (handle.isAlive()) {
        throw e;
      }
      return false; // The process exited while its stat file was being read.
    }
  }

  /**
   * Returns the start time of a process, as the number of clock ticks since boot followed by the
   * kernel's boot ID. This value is not affected by changes to the wall clock. Returns an empty
   * string if /proc is not available.
   */
  String startTime(long pid) throws IOException {
    List<String> fields = fields(pid);
    Path bootIdFile = procDirectory.resolve("sys/kernel/random/boot_id");
    return fields.size() <= START_TIME_FIELD || !Files.exists(bootIdFile)
        ? ""
        : fields.get(START_TIME_FIELD) + " " + Files.readString(bootIdFile).strip();
  }

  private boolean isZombie(long pid) throws IOException {
    String state = fields(pid).getFirst();
    return state.equals("Z") || state.equals("X");
  }

  /**
   * Returns the fields of {@code /proc/pid/stat} that follow the parenthesized command name (see
   * proc(5)). The first field is the process state.
   */
  private List<String> fields(long pid) throws IOException {
    try {
      String line = Files.readString(procDirectory.resolve(pid + "/stat"));
      return List.of(line.substring(line.lastIndexOf(')') + 1).strip().split(" "));
    } catch (IOException e) {
      // If the process exits after the file has been opened, the read fails with ESRCH.
      if (e instanceof NoSuchFileException
          || Files.notExists(procDirectory.resolve(pid + "/stat"))) {
        return List.of("");
      }
      throw e;
    }
  }
}
