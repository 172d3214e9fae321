package dev.trimaran.benchmarks.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the memory use of a process from {@code /proc}, or from {@code ps} on macOS. */
public final class Memory {

  private Memory() {}

  /** Returns the resident memory in bytes. */
  public static long resident(long pid) throws IOException {
    if (!CpuMeter.HAS_PROC) {
      return residentFromPs(pid);
    }
    for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
      if (line.startsWith("VmRSS:")) {
        return Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024;
      }
    }
    throw new IOException("no VmRSS for process " + pid);
  }

  static long residentFromPs(long pid) throws IOException {
    Process ps = new ProcessBuilder("ps", "-o", "rss=", "-p", Long.toString(pid)).start();
    try (var output = ps.inputReader()) {
      String kibibytes = output.readLine();
      if (kibibytes == null) {
        throw new IOException("ps does not list process " + pid);
      }
      return Long.parseLong(kibibytes.strip()) * 1024;
    }
  }
}
