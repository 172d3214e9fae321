package dev.trimaran.cache.node.clients;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.node.CacheNode;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.CacheConfig.Memory;
import dev.trimaran.io.SystemClock;
import dev.trimaran.io.SystemRandomness;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A standalone cache node in this JVM, on a loopback port. */
public final class RunningCache implements AutoCloseable {

  private static final Memory MEMORY = new Memory(64L << 20, "noeviction", 16);
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  private final CacheNode node;

  private RunningCache(CacheConfig config, @Nullable Disk disk, long heapBytes) throws IOException {
    var outside = new CacheNode.Outside(new SystemClock(), new SystemRandomness(), disk);
    var memory = new MemoryAccount(MemoryPlan.of(heapBytes, Set.of(Purpose.CACHE_DATA)));
    node = CacheNode.start(config, outside, memory, null, new CacheNode.Encryption(null, null));
  }

  public static RunningCache start() throws IOException {
    return start(Optional.empty());
  }

  public static RunningCache start(Optional<String> password) throws IOException {
    return start(password, Optional.empty());
  }

  public static RunningCache start(Optional<String> password, Optional<CacheConfig.Tls> tls)
      throws IOException {
    return new RunningCache(
        new CacheConfig(listeners(tls), MEMORY, Durability.NONE, password, ""), null, HEAP_BYTES);
  }

  /** Starts a cache that allows {@code DEBUG}. The caller closes the disk after the cache. */
  public static RunningCache start(Disk disk, Durability durability) throws IOException {
    return new RunningCache(config(MEMORY, durability, "yes", false), disk, HEAP_BYTES);
  }

  public static RunningCache start(Disk disk, Optional<String> password) throws IOException {
    return new RunningCache(
        new CacheConfig(listeners(Optional.empty()), MEMORY, Durability.NONE, password, ""),
        disk,
        HEAP_BYTES);
  }

  /** Starts a cache that omits unsupported data when it imports the files on the disk. */
  public static RunningCache startSkippingUnsupported(Disk disk) throws IOException {
    return new RunningCache(config(MEMORY, Durability.NONE, "no", true), disk, HEAP_BYTES);
  }

  /** Starts a cache with the defaults of Redis, which has no memory limit. */
  public static RunningCache startLikeRedis() throws IOException {
    return startLikeRedis("no");
  }

  public static RunningCache startLikeRedis(String debugCommand) throws IOException {
    Memory unlimited = new Memory(0, "noeviction", 16);
    return new RunningCache(
        config(unlimited, Durability.NONE, debugCommand, false), null, HEAP_BYTES);
  }

  /** Starts a cache that may use only {@code heapBytes} of the heap. */
  public static RunningCache startWithHeap(long heapBytes, Memory memory) throws IOException {
    return new RunningCache(config(memory, Durability.NONE, "no", false), null, heapBytes);
  }

  private static CacheConfig config(
      Memory memory, Durability durability, String debugCommand, boolean skipsUnsupported) {
    return new CacheConfig(
        listeners(Optional.empty()),
        memory,
        durability,
        Optional.empty(),
        "",
        debugCommand,
        skipsUnsupported);
  }

  private static CacheConfig.Listeners listeners(Optional<CacheConfig.Tls> tls) {
    var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return new CacheConfig.Listeners(List.of(anyPort), "auto", tls, 10_000, 0);
  }

  public CacheNode node() {
    return node;
  }

  public InetSocketAddress address() {
    return node.addresses().getFirst();
  }

  public int port() {
    return address().getPort();
  }

  @Override
  public void close() {
    node.close();
  }
}
