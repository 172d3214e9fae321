package dev.trimaran.server.metrics;

import com.sun.management.OperatingSystemMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Process and machine metrics under KurrentDB's names. Values that the operating system does not
 * provide are omitted.
 */
final class KurrentProcess {

  private static final double MILLIS_PER_SECOND = 1e3;
  private static final List<String> PERIODS = List.of("1m", "5m", "15m");

  private KurrentProcess() {}

  /**
   * Adds the metrics to a scrape.
   *
   * @param directory a directory on the disk whose usage is reported
   */
  static void addTo(Samples samples, Path directory) {
    addProcessMetrics(samples);
    addMachineMetrics(samples);
    File disk = directory.toAbsolutePath().toFile();
    long total = disk.getTotalSpace();
    if (total > 0) {
      String help = "Total and used space on the disk of the data directory, in bytes.";
      long used = total - disk.getUsableSpace();
      samples.gauge("sys_disk_bytes", help, total, "disk", disk.getPath(), "kind", "total");
      samples.gauge("sys_disk_bytes", help, used, "disk", disk.getPath(), "kind", "used");
    }
  }

  private static void addProcessMetrics(Samples samples) {
    String pid = Long.toString(ProcessHandle.current().pid());
    double up = ManagementFactory.getRuntimeMXBean().getUptime() / MILLIS_PER_SECOND;
    samples.counter("proc_up_time_seconds", "Uptime of the process, in seconds.", up, "pid", pid);
    int threads = ManagementFactory.getThreadMXBean().getThreadCount();
    samples.gauge("proc_thread_count", "Number of platform threads.", threads);
    long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    samples.gauge("gc_heap_size_bytes", "Heap in use, in bytes.", heap);
    Long resident = ProcessFiles.fields("self/status").get("VmRSS");
    if (resident != null) {
      samples.gauge("proc_mem_bytes", "Resident memory.", resident, "kind", "working-set");
    }
    ProcessFiles.fields("self/io").forEach((field, value) -> disk(samples, field, value));
  }

  private static void disk(Samples samples, String field, long value) {
    String bytes = "Bytes that the process has read from and written to disk.";
    String calls = "Read and write system calls made by the process.";
    switch (field) {
      case "read_bytes" -> samples.counter("disk_io_bytes", bytes, value, "activity", "read");
      case "write_bytes" -> samples.counter("disk_io_bytes", bytes, value, "activity", "written");
      case "syscr" -> samples.counter("disk_io_operations", calls, value, "activity", "read");
      case "syscw" -> samples.counter("disk_io_operations", calls, value, "activity", "written");
      default -> {}
    }
  }

  private static void addMachineMetrics(Samples samples) {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    addPercentage(samples, "proc_cpu", "CPU usage of the process", system.getProcessCpuLoad());
    addPercentage(samples, "sys_cpu", "CPU usage of the machine", system.getCpuLoad());
    // Use MemAvailable, because Linux's MemFree does not count the page cache, although that memory
    // can be reclaimed.
    Map<String, Long> memory = ProcessFiles.fields("meminfo");
    long total = memory.getOrDefault("MemTotal", system.getTotalMemorySize());
    long free = memory.getOrDefault("MemAvailable", system.getFreeMemorySize());
    samples.gauge("sys_mem_bytes", "Memory of the machine.", total, "kind", "total");
    samples.gauge("sys_mem_bytes", "Memory of the machine.", free, "kind", "free");
    for (String line : ProcessFiles.lines("loadavg")) {
      String[] words = line.split(" ", -1);
      for (int i = 0; i < PERIODS.size(); i++) {
        double load = Double.parseDouble(words[i]);
        samples.gauge("sys_load_avg", "Load average.", load, "period", PERIODS.get(i));
      }
    }
  }

  private static void addPercentage(Samples samples, String name, String help, double share) {
    if (share >= 0) {
      samples.gauge(
          name, help + " since the last scrape, as a percentage of all CPUs.", 100 * share);
    }
  }
}
