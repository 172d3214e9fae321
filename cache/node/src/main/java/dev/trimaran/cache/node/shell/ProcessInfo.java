package dev.trimaran.cache.node.shell;

import com.sun.management.OperatingSystemMXBean;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.settings.MemorySize;
import dev.trimaran.cache.core.protocol.text.Decimals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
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
  private static final int USER_TIME_FIELD = 11;

  /** One clock tick, which is the resolution of the process's CPU times. */
  private static final long TICK_NANOS = (long) (1e9 / TICKS_PER_SECOND);

  /** Redis also samples the memory of its process ten times per second. */
  private static final long MEMORY_AGE_NANOS = 100_000_000;

  private static final String OS =
      String.join(
          " ",
          System.getProperty("os.name"),
          System.getProperty("os.version"),
          System.getProperty("os.arch"));

  /**
   * A value that is read on demand and then reused, because reading one of the kernel's files takes
   * longer than the rest of {@code INFO}.
   */
  private static final class Sample<T> {
    private final long maxAgeNanos;
    private final Supplier<T> source;
    private @Nullable T value;
    private long readAtNanos;

    Sample(long maxAgeNanos, Supplier<T> source) {
      this.maxAgeNanos = maxAgeNanos;
      this.source = source;
    }

    T get() {
      long now = System.nanoTime();
      if (value == null || now - readAtNanos >= maxAgeNanos) {
        value = source.get();
        readAtNanos = now;
      }
      return value;
    }
  }

  private final Sample<Optional<String>> executable =
      new Sample<>(Long.MAX_VALUE, () -> ProcessHandle.current().info().command());
  private final Sample<List<String>> processCpu = new Sample<>(TICK_NANOS, () -> cpuSeconds(STAT));
  private final Sample<List<String>> threadCpu = new Sample<>(TICK_NANOS, this::threadCpuSeconds);
  private final Sample<MemoryUsage> heapUsage =
      new Sample<>(
          MEMORY_AGE_NANOS, () -> ManagementFactory.getMemoryMXBean().getHeapMemoryUsage());
  private final Sample<Long> residentBytes =
      new Sample<>(MEMORY_AGE_NANOS, ProcessInfo::readResidentBytes);
  private final Sample<Long> systemBytes =
      new Sample<>(MEMORY_AGE_NANOS, () -> system().getTotalMemorySize());
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final LongSupplier nanoTime;
  private final long startedNanos;
  private final String runId;
  private final String replicationId;

  ProcessInfo(LongSupplier nanoTime, Randomness randomness) {
    this.nanoTime = nanoTime;
    startedNanos = nanoTime.getAsLong();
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
      case "executable" -> executable.get().orElse(null);
      case "os" -> OS;
      case "uptime_in_seconds" -> Long.toString(upMs() / 1000);
      case "uptime_in_days" -> Long.toString(upMs() / 86_400_000);
      case "used_cpu_user" -> processCpu.get().get(0);
      case "used_cpu_sys" -> processCpu.get().get(1);
      case "used_cpu_user_children" -> processCpu.get().get(2);
      case "used_cpu_sys_children" -> processCpu.get().get(3);
      case "used_cpu_user_main_thread" -> threadCpu.get().get(0);
      case "used_cpu_sys_main_thread" -> threadCpu.get().get(1);
      case "total_system_memory" -> Long.toString(systemBytes.get());
      case "total_system_memory_human" -> MemorySize.human(systemBytes.get());
      case "allocator_allocated",
          "allocator_active",
          "allocator_frag_bytes",
          "allocator_frag_ratio" ->
          heap(field);
      default -> null;
    };
  }

  private long upMs() {
    return (nanoTime.getAsLong() - startedNanos) / 1_000_000;
  }

  private String heap(String field) {
    MemoryUsage heap = heapUsage.get();
    return switch (field) {
      case "allocator_allocated" -> Long.toString(heap.getUsed());
      case "allocator_active" -> Long.toString(heap.getCommitted());
      case "allocator_frag_bytes" -> Long.toString(heap.getCommitted() - heap.getUsed());
      default -> Decimals.statistic((double) heap.getCommitted() / heap.getUsed(), 2);
    };
  }

  private static OperatingSystemMXBean system() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  }

  /** Returns the resident set size in bytes, or the heap size if that is unavailable. */
  long residentBytes() {
    return residentBytes.get();
  }

  private static long readResidentBytes() {
    for (String line : lines(STATUS)) {
      if (line.startsWith("VmRSS:")) {
        return Long.parseLong(line.replaceAll("\\D", "")) * 1024;
      }
    }
    return Runtime.getRuntime().totalMemory();
  }

  /**
   * Returns the user and system times of the process and then of its children, from {@code
   * /proc/self/stat}, in seconds. The file's fields are separated by spaces, but the field with the
   * program name may itself contain spaces. {@link #USER_TIME_FIELD} therefore counts only the
   * fields after the program name.
   *
   * <p>Without that file, only the sum of user and system time is known. It is reported as user
   * time.
   */
  static List<String> cpuSeconds(Path stat) {
    List<String> lines = lines(stat);
    if (lines.isEmpty()) {
      return List.of(
          seconds(Math.max(0, system().getProcessCpuTime())), seconds(0), seconds(0), seconds(0));
    }
    String text = lines.getLast();
    String[] words = text.substring(text.lastIndexOf(')') + 2).split(" ");
    return Arrays.stream(words, USER_TIME_FIELD, USER_TIME_FIELD + 4)
        .map(ticks -> seconds(Long.parseLong(ticks) * TICK_NANOS))
        .toList();
  }

  /** Returns the user and system times of the calling thread. */
  private List<String> threadCpuSeconds() {
    long userNanos = threads.getCurrentThreadUserTime();
    return List.of(seconds(userNanos), seconds(threads.getCurrentThreadCpuTime() - userNanos));
  }

  private static String seconds(long nanos) {
    return Decimals.statistic(nanos / 1e9, 6);
  }

  private static List<String> lines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
