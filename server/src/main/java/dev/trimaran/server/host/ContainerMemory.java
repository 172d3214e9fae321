package dev.trimaran.server.host;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.server.config.ServerConfig.Role;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The memory limit of a container, which the launcher passes in system properties. */
public record ContainerMemory(long limitBytes, boolean hasDefaultHeap) {

  private static final String HEAP_PROPERTY = "trimaran.heap";

  /** The default heap never exceeds this part of the limit. The launcher has the same number. */
  private static final int MAX_HEAP_PERCENT = 70;

  // The measured memory of the JVM itself, beyond the heap and the network buffers.
  private static final long CACHE_JVM_BYTES = 120L << 20;
  private static final long JVM_BYTES = 190L << 20;

  private static final long MIN_HEAP_BYTES = 64L << 20;

  public static Optional<ContainerMemory> current() {
    return Optional.ofNullable(Hosting.isGuest() ? null : Long.getLong("trimaran.limit-mib"))
        .map(mib -> new ContainerMemory(mib << 20, System.getProperty(HEAP_PROPERTY) != null));
  }

  /** Returns the flag for the heap size, if the launcher has started this process to ask for it. */
  public static Optional<String> requestedFlag(Set<Role> roles) {
    return current()
        .filter(_ -> "print".equals(System.getProperty(HEAP_PROPERTY)))
        .map(container -> "-Xmx" + (container.defaultHeapBytes(roles) >> 20) + "m");
  }

  long defaultHeapBytes(Set<Role> roles) {
    return Math.min(maxDefaultHeapBytes(), Math.max(MIN_HEAP_BYTES, fittingHeapBytes(roles)));
  }

  /**
   * Divides a heap. Network buffers get half of the room beside it, because their pools fragment.
   */
  MemoryPlan plan(long heapBytes, Set<Purpose> data) {
    long largerHeapBytes =
        hasDefaultHeap
            ? Math.clamp(maxDefaultHeapBytes(), heapBytes, heapBytes / 2 * 3)
            : heapBytes;
    MemoryPlan plan = MemoryPlan.of(heapBytes, data, largerHeapBytes);
    long roomBytes = (limitBytes - JVM_BYTES - heapBytes) / 2;
    return plan.withDirectBytes(Math.clamp(roomBytes, plan.directBytes() / 2, plan.directBytes()));
  }

  /** Earlier images always had this heap, so their data needs its shares. */
  long maxDefaultHeapBytes() {
    return limitBytes / 100 * MAX_HEAP_PERCENT;
  }

  /** The stores' network buffers take up to a quarter of the heap's size. A cache needs few. */
  private long fittingHeapBytes(Set<Role> roles) {
    return roles.equals(Set.of(Role.CACHE))
        ? (limitBytes - CACHE_JVM_BYTES) / 17 * 16
        : (limitBytes - JVM_BYTES) / 5 * 4;
  }

  /** Returns a warning if a full heap would not fit. */
  Optional<String> warning(Set<Role> roles, long heapBytes) {
    long fitting = fittingHeapBytes(roles);
    if (heapBytes <= fitting + fitting / 32) { // The JVM rounds the heap size up.
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "the memory limit of %d MiB has room for a heap of %d MiB, but the heap can grow to %d"
                + " MiB, so the kernel may kill this node; raise the limit%s",
            limitBytes >> 20,
            Math.max(0, fitting) >> 20,
            heapBytes >> 20,
            hasDefaultHeap ? "" : ", or remove the heap size from the JVM's flags"));
  }
}
