package dev.trimaran.server.host;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates the memory account for a node's roles. */
public final class NodeMemory {

  // With smaller shares, a node whose data is at its limits rejects ordinary requests.
  private static final long MIN_WORK_BYTES = 16L << 20;
  private static final long MIN_EVENT_BYTES = 11L << 20;

  private static final long HEAP_STEP_BYTES = 32L << 20;

  private NodeMemory() {}

  public static MemoryAccount account(ServerConfig config) {
    long heapBytes = Hosting.heapBytes();
    Set<Purpose> data = data(config.roles());
    return new MemoryAccount(
        ContainerMemory.current()
            .map(container -> container.plan(heapBytes, data))
            .orElseGet(() -> MemoryPlan.of(heapBytes, data)));
  }

  /**
   * Returns a warning if the heap is too small for the roles, or too large for the container. The
   * node starts anyway.
   */
  public static Optional<String> warning(Set<Role> roles, long heapBytes) {
    Optional<ContainerMemory> container = ContainerMemory.current();
    if (isSufficient(plan(roles, heapBytes))) {
      return container.flatMap(each -> each.warning(roles, heapBytes));
    }
    long neededBytes = HEAP_STEP_BYTES;
    while (!isSufficient(plan(roles, neededBytes))) {
      neededBytes += HEAP_STEP_BYTES;
    }
    String remedy =
        container.filter(ContainerMemory::hasDefaultHeap).isPresent()
            ? "raise the container's memory limit"
            : "set TRIMARAN_JAVA_OPTS=-Xmx" + (neededBytes >> 20) + "m";
    return Optional.of(
        String.format(
            Locale.ROOT,
            "this node's roles need %d MiB of heap, but have %d MiB, so ordinary requests may be"
                + " rejected as the data grows; %s, or run fewer roles",
            neededBytes >> 20,
            heapBytes >> 20,
            Hosting.isGuest() ? "raise the memory budget" : remedy));
  }

  private static boolean isSufficient(MemoryPlan plan) {
    return plan.workBytes() >= MIN_WORK_BYTES
        && (plan.eventBytes() == 0 || plan.eventBytes() >= MIN_EVENT_BYTES);
  }

  private static MemoryPlan plan(Set<Role> roles, long heapBytes) {
    return MemoryPlan.of(heapBytes, data(roles));
  }

  private static Set<Purpose> data(Set<Role> roles) {
    return roles.stream().map(NodeMemory::data).collect(Collectors.toSet());
  }

  private static Purpose data(Role role) {
    return switch (role) {
      case KV -> Purpose.KV_DATA;
      case CACHE -> Purpose.CACHE_DATA;
      case EVENTS -> Purpose.EVENT_DATA;
    };
  }
}
