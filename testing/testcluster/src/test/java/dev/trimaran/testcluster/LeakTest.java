package dev.trimaran.testcluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.trimaran.base.hosting.ServerLoader;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;

/** Closed clusters release their resources. */
@Tag("slow")
@Tag("soak")
@Timeout(900)
class LeakTest {

  private static final long MAX_GROWTH_BYTES = 8 << 20;
  private static final int COLLECTIONS = 5;

  @Test
  void closedClustersLeakNoResources() throws IOException, ReflectiveOperationException {
    // The first cluster opens the jars, and starts the JDK's own threads.
    useCluster(3);
    fillPortReservations();
    Await.asserted(() -> assertThat(serverThreads()).isEmpty());
    long threads = threads();
    long descriptors = descriptors();
    long memory = memory();
    int clusters = Soak.size(6, 100);
    for (int i = 0; i < clusters; i++) {
      useCluster(i % 5 == 0 ? 3 : 1);
    }
    Await.asserted(() -> assertThat(serverThreads()).isEmpty());
    long growth = memory() - memory;
    System.out.printf(
        "after %s clusters: %s more threads, %s more file descriptors, %s KiB more memory%n",
        clusters, threads() - threads, descriptors() - descriptors, growth >> 10);
    assertThat(descriptors()).isLessThanOrEqualTo(descriptors);
    assertThat(growth).isLessThan(MAX_GROWTH_BYTES);
  }

  private static void useCluster(int nodes) throws IOException {
    List<Path> before = dataDirectories();
    List<Path> created;
    try (var cluster =
            TrimaranCluster.builder().nodes(nodes).cache().keyValueStore().eventStore().build();
        var redis = new Jedis(cluster.redisUri(), 30_000)) {
      redis.set("a", "1");
      created = dataDirectories().stream().filter(path -> !before.contains(path)).toList();
      cluster.node("n1").restart().pause();
    }
    assertThat(created).isNotEmpty().allSatisfy(path -> assertThat(path).doesNotExist());
  }

  private static List<Path> dataDirectories() throws IOException {
    String prefix = "trimaran-test-" + ProcessHandle.current().pid() + "-";
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      return files.filter(path -> path.getFileName().toString().startsWith(prefix)).toList();
    }
  }

  /** {@code FreePorts} keeps a socket for each of its newest blocks of ports, which is no leak. */
  private static void fillPortReservations() throws ReflectiveOperationException {
    ClassLoader loader = Engines.loader();
    loader.loadClass(FreePorts.class.getName()).getMethod("pick", int.class).invoke(null, 500);
  }

  /**
   * Every thread of a server inherits the servers' class loader. So does the JDK's shared timer
   * thread, if a server is the first to use it.
   */
  private static List<String> serverThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getContextClassLoader() instanceof ServerLoader)
        .map(Thread::getName)
        .filter(name -> !name.startsWith("ForkJoinPool.commonPool"))
        .toList();
  }

  private static long threads() {
    return ManagementFactory.getThreadMXBean().getThreadCount();
  }

  private static long descriptors() {
    return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getOpenFileDescriptorCount();
  }

  /**
   * Returns the live heap and the direct buffers. Netty's pools have finalizers, so their memory is
   * released only after several collections.
   */
  private static long memory() {
    long used = Long.MAX_VALUE;
    for (int i = 0; i < COLLECTIONS; i++) {
      used = Math.min(used, memoryAfterCollection());
      Await.pause(Duration.ofMillis(100));
    }
    return used;
  }

  private static long memoryAfterCollection() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
        + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .mapToLong(BufferPoolMXBean::getMemoryUsed)
            .sum();
  }
}
