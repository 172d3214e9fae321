package dev.trimaran.server.cache;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;

/**
 * Tunes the JVM so that the heap size follows the amount of cached data. By default, the JVM keeps
 * up to 70% of its heap free, and does not return memory to the operating system while idle. The
 * unused memory can then exceed the size of the cached data.
 *
 * <p>The cache needs little free heap, because it creates almost no garbage. Periodic garbage
 * collection is also cheap, because the data is stored in a few large arrays.
 */
public final class CacheHeap {

  /**
   * The JVM options, in the order in which they are set. The minimum ratio comes first, because it
   * must never exceed the maximum.
   */
  private static final List<Map.Entry<String, String>> SETTINGS =
      List.of(
          Map.entry("MinHeapFreeRatio", "5"),
          Map.entry("MaxHeapFreeRatio", "10"),
          Map.entry("G1PeriodicGCInterval", "5000"));

  private CacheHeap() {}

  /** Applies the settings, unless the user has set any of them. */
  public static void tune() {
    HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    if (vm == null) {
      return;
    }
    for (Map.Entry<String, String> setting : SETTINGS) {
      VMOption option = vm.getVMOption(setting.getKey());
      boolean isDefault =
          option.getOrigin() == VMOption.Origin.DEFAULT
              || option.getValue().equals(System.getProperty("trimaran." + setting.getKey()));
      if (!isDefault || !option.isWriteable()) {
        return;
      }
    }
    SETTINGS.forEach(setting -> vm.setVMOption(setting.getKey(), setting.getValue()));
  }
}
