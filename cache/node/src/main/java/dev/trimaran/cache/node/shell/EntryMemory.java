package dev.trimaran.cache.node.shell;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.node.listener.HeapShare;
import dev.trimaran.cache.node.model.CacheConfig;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the memory used by the cache's entries to the part of the JVM heap that {@link HeapShare}
 * reserves for them, and logs a warning when the entries reach that limit.
 */
final class EntryMemory {

  private static final Logger LOG = LoggerFactory.getLogger(EntryMemory.class);
  private static final String REGION_SIZE_OPTION = "G1HeapRegionSize";

  /** The heap that loading needs for the JVM's own objects and for the young generation. */
  private static final long LOADING_HEADROOM_BYTES = 64L << 20;

  private final Databases databases;
  private final HeapShare heap;
  private boolean full;

  EntryMemory(Databases databases, HeapShare heap) {
    this.databases = databases;
    this.heap = heap;
    heap.entries(databases::usedBytes);
  }

  /** Returns the store configuration for the memory settings. */
  static StoreConfig config(CacheConfig.Memory memory) {
    StoreConfig defaults = StoreConfig.defaults();
    Policy policy = Policy.of(memory.policy());
    Checks.argument(policy != null, "unknown maxmemory-policy: " + memory.policy());
    return new StoreConfig(
        memory.databases(),
        memory.maxBytes(),
        policy == null ? defaults.policy() : policy,
        defaults.samples(),
        null);
  }

  /** Returns the store configuration without a memory limit. */
  static StoreConfig unlimited(CacheConfig.Memory memory) {
    return config(new CacheConfig.Memory(0, memory.policy(), memory.databases()));
  }

  /**
   * Applies the limit. Call this after the stored data has been loaded, because loading must not be
   * limited.
   */
  void applyLimit() {
    databases.heapBudget(heap.forEntries(), g1RegionBytes());
    long configured = databases.maxBytes();
    if (configured > heap.forEntries()) {
      LOG.warn(
          "maxmemory is {} MB, but the heap has room for only {} MB of entries, so that lower limit"
              + " applies; raise the container's memory limit, or the heap size (-Xmx)",
          configured >> 20,
          heap.forEntries() >> 20);
    }
    if (configured > 0 && databases.usedBytes() > configured) {
      LOG.warn(
          "the loaded data needs {} MB, but maxmemory is {} MB, so under the policy {}, {}; raise"
              + " --cache-max-memory",
          databases.usedBytes() >> 20,
          configured >> 20,
          databases.policy().text(),
          effectOfLimit());
    }
  }

  /**
   * Logs a warning when the entries have nearly reached their memory limit. Must be called once per
   * second.
   */
  void warnIfNearlyFull() {
    long max = databases.heapBudget();
    boolean nearlyFull = databases.usedBytes() > max / 100 * 98;
    if (nearlyFull && !full) {
      LOG.warn(
          "entries have filled their share of the heap ({} MB), so under the policy {}, {}; raise"
              + " the container's memory limit, or the heap size (-Xmx)",
          max >> 20,
          databases.policy().text(),
          effectOfLimit());
    }
    full = nearlyFull || full && databases.usedBytes() > max / 10 * 9;
  }

  private String effectOfLimit() {
    return databases.policy().text().equals("noeviction")
        ? "writes are rejected"
        : "keys are evicted";
  }

  /**
   * Returns the G1 region size in bytes, or 0 for collectors without regions. G1 allocates whole
   * regions for any array larger than half a region.
   */
  private static long g1RegionBytes() {
    HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    try {
      return vm == null ? 0 : Long.parseLong(vm.getVMOption(REGION_SIZE_OPTION).getValue());
    } catch (IllegalArgumentException e) {
      return 0; // not a HotSpot JVM
    }
  }

  /** Throws if the data that is being loaded at startup is about to exhaust the heap. */
  void check() {
    long heapBytes = Runtime.getRuntime().maxMemory();
    long headroom = Math.max(heapBytes / 16, Math.min(heapBytes / 5, LOADING_HEADROOM_BYTES));
    if (databases.usedBytes() > heapBytes - headroom) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "the cache's files hold more data than fits in the JVM's heap of %d MB: restart with"
                  + " a larger heap (TRIMARAN_JAVA_OPTS=-Xmx...)",
              heapBytes >> 20));
    }
  }
}
