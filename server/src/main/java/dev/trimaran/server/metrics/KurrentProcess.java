package dev.trimaran.server.metrics;

import com.sun.management.OperatingSystemMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The process and its machine under KurrentDB's names. What a system does not tell is left out. */
final class KurrentProcess {

  private static final double MILLIS = 1e3;
  private static final List<String> PERIODS = List.of("1m", "5m", "15m");

  private KurrentProcess() {}

  /**
   * @param directory whose disk is measured
   */
  static void addTo(Samples samples, Path directory) {
    process(samples);
    machine(samples);
    File disk = directory.toAbsolutePath().toFile();
    long total = disk.getTotalSpace();
    if (total > 0) {
      String help = "The disk of the data directory.";
      long used = total - disk.getUsableSpace();
      samples.gauge("sys_disk_bytes", help, total, "disk", disk.getPath(), "kind", "total");
      samples.gauge("sys_disk_bytes", help, used, "disk", disk.getPath(), "kind", "used");
    }
  }

  private static void process(Samples samples) {
    String pid = Long.toString(ProcessHandle.current().pid());
    double up = ManagementFactory.getRuntimeMXBean().getUptime() / MILLIS;
    samples.counter("proc_up_time_seconds", "Time since the start.", up, "pid", pid);
    int threads = ManagementFactory.getThreadMXBean().getThreadCount();
    samples.gauge("proc_thread_count", "Threads, without virtual ones.", threads);
    long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    samples.gauge("gc_heap_size_bytes", "Bytes of the heap in use.", heap);
    Long resident = ProcessFiles.fields("self/status").get("VmRSS");
    if (resident != null) {
      samples.gauge("proc_mem_bytes", "Resident memory.", resident, "kind", "working-set");
    }
    ProcessFiles.fields("self/io").forEach((field, value) -> disk(samples, field, value));
  }

  private static void disk(Samples samples, String field, long value) {
    String bytes = "Bytes that the process has moved from and to disks.";
    String calls = "Its calls of the system that read or write.";
    switch (field) {
      case "read_bytes" -> samples.counter("disk_io_bytes", bytes, value, "activity", "read");
      case "write_bytes" -> samples.counter("disk_io_bytes", bytes, value, "activity", "written");
      case "syscr" -> samples.counter("disk_io_operations", calls, value, "activity", "read");
      case "syscw" -> samples.counter("disk_io_operations", calls, value, "activity", "written");
      default -> {}
    }
  }

  private static void machine(Samples samples) {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    percent(samples, "proc_cpu", "Use of all CPUs by the process.", system.getProcessCpuLoad());
    percent(samples, "sys_cpu", "Use of all CPUs.", system.getCpuLoad());
    // What Linux calls free leaves out the page cache, which it gives back when it is asked.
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

  private static void percent(Samples samples, String name, String help, double share) {
    if (share >= 0) {
      samples.gauge(name, help + " In percent, since the last scrape.", 100 * share);
    }
  }
}
