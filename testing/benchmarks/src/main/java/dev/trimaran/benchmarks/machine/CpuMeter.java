package dev.trimaran.benchmarks.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Measures the CPU time of the whole machine and of the benchmark's processes through {@code
 * /proc}. The machine total reveals how much CPU unrelated processes used, which is needed to judge
 * a result on a shared machine.
 *
 * <p>The CPU time of an exited child process is attributed to its parent. An external load
 * generator therefore counts toward this process, and a server's worker process counts toward that
 * server.
 *
 * <p>Without {@code /proc}, the machine total is NaN, and exited child processes are not counted.
 */
public final class CpuMeter {
  static final boolean HAS_PROC = Files.exists(Path.of("/proc/stat"));

  /** The number of clock ticks per second in /proc. It is 100 on all known Linux systems. */
  private static final double TICKS_PER_SECOND = 100;

  static final int OWN_TIME_COLUMN = 11;
  private static final int CHILD_TIME_COLUMN = 13;

  private final Supplier<List<Long>> servers;
  private final long nanos;
  private final double busy;
  private final double clientTime;
  private final double serverTime;

  /**
   * Starts measuring.
   *
   * @param servers returns the current process IDs of the servers
   */
  public CpuMeter(Supplier<List<Long>> servers) {
    this.servers = servers;
    // Listing the processes can be slow, so it must not come between the readings.
    List<Long> pids = servers.get();
    busy = machineCpuSeconds();
    clientTime = ownCpuSeconds();
    serverTime = total(pids);
    nanos = System.nanoTime();
  }

  /** Returns the CPU time used since this meter was created. */
  public CpuReading read() {
    List<Long> pids = servers.get();
    double wall = (System.nanoTime() - nanos) / 1e9;
    double client = ownCpuSeconds() - clientTime;
    double ours = total(pids) - serverTime;
    double all = machineCpuSeconds() - busy;
    return new CpuReading(wall, client, ours, Math.max(0, all - client - ours));
  }

  private static double total(List<Long> pids) {
    return pids.stream().mapToDouble(CpuMeter::processCpuSeconds).sum();
  }

  /**
   * Returns the machine's busy time in seconds. It is the sum of user, nice, system, irq, softirq
   * and steal time, and excludes idle and iowait time.
   */
  private static double machineCpuSeconds() {
    if (!HAS_PROC) {
      return Double.NaN;
    }
    String[] words = read(Path.of("/proc/stat")).lines().findFirst().orElse("").split(" +");
    double ticks = 0;
    for (int column : new int[] {1, 2, 3, 6, 7, 8}) {
      ticks += Double.parseDouble(words[column]);
    }
    return ticks / TICKS_PER_SECOND;
  }

  private static double ownCpuSeconds() {
    return processCpuSeconds(ProcessHandle.current().pid());
  }

  /**
   * Returns the CPU time of a process (utime and stime) plus the CPU time of its exited children
   * (cutime and cstime). Returns 0 if the process has exited, because its time is then attributed
   * to its parent.
   */
  private static double processCpuSeconds(long pid) {
    if (!HAS_PROC) {
      return ProcessHandle.of(pid)
          .flatMap(process -> process.info().totalCpuDuration())
          .map(time -> time.toNanos() / 1e9)
          .orElse(0.0);
    }
    String stat;
    try {
      stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
    } catch (IOException _) {
      return 0;
    }
    return seconds(stat, OWN_TIME_COLUMN) + seconds(stat, CHILD_TIME_COLUMN);
  }

  /** Adds the user time in a column of a stat file, counted after the name, and the system time. */
  static double seconds(String stat, int column) {
    String[] words = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(words[column]) + Long.parseLong(words[column + 1])) / TICKS_PER_SECOND;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
