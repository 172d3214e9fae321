package dev.trimaran.benchmarks.machine;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Measures the CPU use of HotSpot's JIT compiler threads through {@code /proc}. */
public final class CompilerMeter {
  /** Linux truncates a thread's name to 15 characters. */
  private static final Pattern COMPILER = Pattern.compile("\\(C[12] CompilerThre\\)");

  private final List<Long> pids;
  private final Map<Path, Double> before;
  private final long startNanos = System.nanoTime();

  /** Starts measuring. A process that is not a JVM contributes nothing. */
  public CompilerMeter(List<Long> pids) {
    this.pids = List.copyOf(pids);
    this.before = secondsByThread(pids);
  }

  /** Returns the compilers' CPU use since this meter was created, in percent of one core. */
  public double percent() {
    // The JVM stops idle compiler threads, so the difference of two totals could be negative.
    double seconds =
        secondsByThread(pids).entrySet().stream()
            .mapToDouble(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0.0))
            .sum();
    return 100 * seconds / ((System.nanoTime() - startNanos) / 1e9);
  }

  static Map<Path, Double> secondsByThread(List<Long> pids) {
    Map<Path, Double> seconds = new HashMap<>();
    for (long pid : pids) {
      File[] threads = new File("/proc/" + pid + "/task").listFiles();
      for (File thread : Objects.requireNonNullElse(threads, new File[0])) {
        String stat = stat(thread.toPath());
        if (COMPILER.matcher(stat).find()) {
          seconds.put(thread.toPath(), CpuMeter.seconds(stat, CpuMeter.OWN_TIME_COLUMN));
        }
      }
    }
    return seconds;
  }

  private static String stat(Path thread) {
    try {
      return Files.readString(thread.resolve("stat"));
    } catch (IOException _) {
      return ""; // The thread has exited.
    }
  }
}
