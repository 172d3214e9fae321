package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.TrimaranBuilder;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The servers against which a contract test runs; use it with {@code @EnumSource}. Each server
 * starts on first use and is shared by all tests of the JVM, so tests take their names from {@link
 * #unique}.
 */
enum Backend {
  /** Three Trimaran nodes in this JVM. */
  TRIMARAN,
  /** A real etcd and a real Valkey. */
  FOREIGN;

  static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Path VALKEY = Path.of("../../target/programs/valkey-9/bin/valkey-server");
  private static final AtomicInteger NAMES = new AtomicInteger();
  private static final TrimaranCluster CLUSTER =
      TrimaranCluster.builder()
          .nodes(3)
          .keyValueStore()
          .cache()
          .eventStore()
          .timeout(Await.TIMEOUT)
          .build();
  private static int etcdPort;
  private static int valkeyPort;

  /**
   * Returns the shared cluster. A test that injects a fault must call {@code reset()} afterwards.
   */
  static TrimaranCluster cluster() {
    return CLUSTER.start();
  }

  /** Returns a name that no other test uses. */
  static String unique() {
    return "name" + NAMES.incrementAndGet();
  }

  Trimaran connect() {
    return builder().build();
  }

  TrimaranBuilder builder() {
    TrimaranBuilder builder = Trimaran.builder().timeout(TIMEOUT);
    return switch (this) {
      case TRIMARAN -> builder.uri(cluster().uri());
      case FOREIGN -> builder.etcd(etcdEndpoint()).redis(redisUri());
    };
  }

  /** Returns one node's URL for other etcd clients. */
  synchronized String etcdEndpoint() {
    if (this == TRIMARAN) {
      return cluster().etcdEndpoints().getFirst().toString();
    }
    if (etcdPort == 0) {
      int port = FreePorts.pick();
      String clients = "http://127.0.0.1:" + port;
      String peers = "http://127.0.0.1:" + FreePorts.pick();
      Path etcd =
          Arrays.stream(System.getenv("PATH").split(":"))
              .map(part -> Path.of(part, "etcd"))
              .filter(Files::isExecutable)
              .findFirst()
              .orElse(Path.of("etcd"));
      start(
          etcd,
          port,
          "--listen-client-urls=" + clients,
          "--advertise-client-urls=" + clients,
          "--listen-peer-urls=" + peers,
          "--initial-advertise-peer-urls=" + peers,
          "--initial-cluster=default=" + peers,
          "--heartbeat-interval=50",
          "--election-timeout=500");
      etcdPort = port;
    }
    return "http://127.0.0.1:" + etcdPort;
  }

  /** Returns the URL for other Redis clients. */
  synchronized String redisUri() {
    if (this == TRIMARAN) {
      return cluster().redisUri().toString();
    }
    if (valkeyPort == 0) {
      int port = FreePorts.pick();
      start(VALKEY, port, "--bind", "127.0.0.1", "--port", Integer.toString(port), "--save", "");
      valkeyPort = port;
    }
    return "redis://127.0.0.1:" + valkeyPort;
  }

  private static void start(Path program, int port, String... flags) {
    assumeTrue(Files.isExecutable(program), program + " is not installed; run .ci/install");
    try {
      Path directory = Files.createTempDirectory("trimaran-contract");
      Process process =
          new ProcessBuilder(
                  Stream.concat(Stream.of(program.toAbsolutePath().toString()), Stream.of(flags))
                      .toList())
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve("log").toFile())
              .start();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process, directory)));
      Await.until(program + " listens", () -> !process.isAlive() || listens(port));
      assertThat(process.isAlive()).as(Files.readString(directory.resolve("log"))).isTrue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean listens(int port) {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private static void stop(Process process, Path directory) {
    process.destroyForcibly().onExit().join();
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
