package dev.trimaran.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** The server programs that tests start: this build, earlier releases and etcd. */
public final class TestProgram {

  /** A test that starts a release older than this version needs the tag {@code older-releases}. */
  public static final String LAST_RELEASE = "0.8.0";

  private static final String DEFAULT_HEAP = "1g";
  private static final String MASTER_KEY = "TRIMARAN_EVENTS_MASTER_KEY";
  private static final AtomicBoolean REPORTED = new AtomicBoolean();

  private TestProgram() {}

  /**
   * Skips the tests that compare with etcd if etcd is not installed, and prints the reason once. In
   * CI, the tests run and fail.
   */
  public static void assumeEtcd() {
    if (System.getenv("CI") == null && !etcdVersion().startsWith("etcd Version: 3.4.")) {
      String missing =
          "Not compared with etcd 3.4, which isn't installed (Debian: apt install etcd-server)";
      if (REPORTED.compareAndSet(false, true)) {
        System.out.println(missing);
      }
      abort(missing);
    }
  }

  private static String etcdVersion() {
    try {
      Process process = new ProcessBuilder("etcd", "--version").redirectErrorStream(true).start();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  /** Returns this build's {@code trimaran etcd}, which accepts etcd's flags. */
  public static Program trimaran() {
    return Program.of("trimaran", ChildJvm.server(DEFAULT_HEAP)).with("etcd");
  }

  /** Returns {@code trimaran etcd} with a main class of the tests, which starts the server. */
  public static Program trimaran(String mainClass) {
    return Program.of("trimaran", ChildJvm.java(mainClass, DEFAULT_HEAP)).with("etcd");
  }

  /** Returns this build's {@code trimaran server}. */
  public static Program server() {
    return server(DEFAULT_HEAP);
  }

  /** Returns this build's {@code trimaran server} with a maximum heap size such as {@code 512m}. */
  public static Program server(String heap) {
    return isolatedServer("trimaran", ChildJvm.server(heap));
  }

  /**
   * Returns the server of an earlier release, which is built on first use. Its name is the version.
   */
  public static Program release(String version, String heap)
      throws IOException, InterruptedException {
    Process build =
        new ProcessBuilder("../.ci/build-release", version).redirectError(Redirect.INHERIT).start();
    String launcher = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(build.waitFor()).as("exit code of .ci/build-release %s", version).isZero();
    return isolatedServer(version, ChildJvm.launcher(launcher.strip(), heap));
  }

  /** Returns a server with the master key that encrypts the personal data in events. */
  public static Program withMasterKey(Program server) {
    return server.withVariable(MASTER_KEY, "0123456789abcdef".repeat(4));
  }

  /** Starts a program that accepts etcd's flags, and waits until each node is healthy. */
  public static ClusterUnderTest startHealthy(
      Program program, int nodes, Path directory, String... flags)
      throws IOException, InterruptedException {
    var cluster =
        ClusterUnderTest.prepare(
            ClusterSpec.of(program, nodes).withTimeout(Await.TIMEOUT), directory);
    try {
      ClusterLayout layout = cluster.layout();
      for (int node : layout.founders()) {
        layout.server(node).start(layout.founder(node, program).with(flags));
      }
      cluster.awaitProbe(Port.CLIENT, "/health");
      return cluster;
    } catch (InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /** Hides the settings in the developer's environment. {@code env} does not change the pid. */
  private static Program isolatedServer(String title, List<String> executable) {
    List<String> command = new ArrayList<>(List.of("env"));
    for (String name : System.getenv().keySet()) {
      if (name.startsWith("TRIMARAN_")
          && !Set.of("TRIMARAN_JAVA_HOME", MASTER_KEY).contains(name)) {
        command.addAll(List.of("-u", name));
      }
    }

    command.addAll(executable);
    return new Program(title, command, Map.of(), Program.Flags.EVENTS).with("server");
  }
}
