package dev.trimaran.cache.node.shell;

import com.sun.management.OperatingSystemMXBean;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.settings.MemorySize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the {@code INFO} fields that describe the operating system process. Some of the fields
 * are approximate without Linux's {@code /proc}. Call this class only on the event loop, because
 * the {@code main_thread} fields report the CPU time of the calling thread.
 */
final class ProcessInfo {

  private static final Path STAT = Path.of("/proc/self/stat");
  private static final Path STATUS = Path.of("/proc/self/status");

  /**
   * The clock ticks per second in {@code /proc/self/stat}. The value is the same on every Linux
   * system; see USER_HZ in proc(5).
   */
  private static final double TICKS_PER_SECOND = 100;

  /** The system time and the two times of the child processes follow this field. */
  static final int USER_TIME_FIELD = 11;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final LongSupplier nowMs;
  private final long startedMs;
  private final String runId;
  private final String replicationId;

  ProcessInfo(LongSupplier nowMs, Randomness randomness) {
    this.nowMs = nowMs;
    startedMs = nowMs.getAsLong();
    runId = id(randomness);
    replicationId = id(randomness);
  }

  private static String id(Randomness randomness) {
    return String.format(
        Locale.ROOT,
        "%016x%016x%08x",
        randomness.nextLong(),
        randomness.nextLong(),
        (int) randomness.nextLong());
  }

  @Nullable String info(String field) {
    return switch (field) {
      case "process_id" -> Long.toString(ProcessHandle.current().pid());
      case "run_id" -> runId;
      case "master_replid" -> replicationId;
      case "executable" -> ProcessHandle.current().info().command().orElse(null);
      case "os" ->
          "%s %s %s"
              .formatted(
                  System.getProperty("os.name"),
                  System.getProperty("os.version"),
                  System.getProperty("os.arch"));
      case "uptime_in_seconds" -> Long.toString(upMs() / 1000);
      case "uptime_in_days" -> Long.toString(upMs() / 86_400_000);
      case "used_cpu_user" -> cpuSeconds(STAT, USER_TIME_FIELD);
      case "used_cpu_sys" -> cpuSeconds(STAT, USER_TIME_FIELD + 1);
      case "used_cpu_user_children" -> cpuSeconds(STAT, USER_TIME_FIELD + 2);
      case "used_cpu_sys_children" -> cpuSeconds(STAT, USER_TIME_FIELD + 3);
      case "used_cpu_user_main_thread" -> seconds(threads.getCurrentThreadUserTime());
      case "used_cpu_sys_main_thread" ->
          seconds(threads.getCurrentThreadCpuTime() - threads.getCurrentThreadUserTime());
      default -> memory(field);
    };
  }

  private long upMs() {
    return Math.max(0, nowMs.getAsLong() - startedMs);
  }

  private static @Nullable String memory(String field) {
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    return switch (field) {
      case "allocator_allocated" -> Long.toString(heap.getUsed());
      case "allocator_active" -> Long.toString(heap.getCommitted());
      case "allocator_frag_bytes" -> Long.toString(heap.getCommitted() - heap.getUsed());
      case "allocator_frag_ratio" ->
          String.format(Locale.ROOT, "%.2f", (double) heap.getCommitted() / heap.getUsed());
      case "total_system_memory" -> Long.toString(systemBytes());
      case "total_system_memory_human" -> MemorySize.human(systemBytes());
      default -> null;
    };
  }

  private static long systemBytes() {
    return system().getTotalMemorySize();
  }

  private static OperatingSystemMXBean system() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  }

  /** Returns the resident set size in bytes, or the heap size if that is unavailable. */
  static long residentBytes() {
    for (String line : lines(STATUS)) {
      if (line.startsWith("VmRSS:")) {
        return Long.parseLong(line.replaceAll("\\D", "")) * 1024;
      }
    }
    return Runtime.getRuntime().totalMemory();
  }

  /**
   * Returns a CPU time from {@code /proc/self/stat}, in seconds. The file's fields are separated by
   * spaces, but the field with the program name may itself contain spaces. {@code fieldIndex}
   * therefore counts only the fields after the program name.
   *
   * <p>Without that file, only the sum of user and system time is known. It is reported as user
   * time.
   */
  static String cpuSeconds(Path stat, int fieldIndex) {
    List<String> lines = lines(stat);
    if (lines.isEmpty()) {
      return seconds(fieldIndex == USER_TIME_FIELD ? Math.max(0, system().getProcessCpuTime()) : 0);
    }
    String text = lines.getLast();
    String[] words = text.substring(text.lastIndexOf(')') + 2).split(" ");
    return String.format(Locale.ROOT, "%.6f", Long.parseLong(words[fieldIndex]) / TICKS_PER_SECOND);
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.6f", nanos / 1e9);
  }

  private static List<String> lines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
