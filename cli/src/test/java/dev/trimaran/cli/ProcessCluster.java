package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.client.transport.JsonTrees;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateDirectory;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster of real processes that {@code up} manages, and the programs that run against it. */
public final class ProcessCluster implements AutoCloseable {

  /** The ports of a node, named as in the JSON output of {@code up}. */
  enum Port {
    CLIENT,
    EVENTS,
    CACHE,
    CACHE_CLUSTER,
    DASHBOARD,
    METRICS,
    PEER,
    CACHE_BUS;

    boolean isBetweenNodes() {
      return this == PEER || this == CACHE_BUS;
    }
  }

  /** The commands whose default timeout is too short for an overloaded machine. */
  private static final Pattern SLOW_COMMANDS =
      Pattern.compile(
          "up|kv|cache|stream (?!restore)|sub|status|backup|member list|ring (show|lookup)");

  /** Without the optimizing compiler, each password hash costs a secure node two seconds of CPU. */
  private static final String OPTIMIZE_HOT_CODE =
      "-XX:TieredStopAtLevel=4 -XX:Tier4InvocationThreshold=100000"
          + " -XX:Tier4MinInvocationThreshold=12000 -XX:Tier4CompileThreshold=300000"
          + " -XX:Tier4BackEdgeThreshold=800000";

  public final Path directory;
  private final Path launcher;

  /** The nodes have sessions of their own, so they would survive a test run that is terminated. */
  private final Thread exitHook = new Thread(() -> attempt("down --force"));

  /** Everything that the commands have printed. */
  final StringBuilder transcript = new StringBuilder();

  private Map<?, ?> summary = Map.of();

  /** Prepares a cluster in a directory that does not exist yet, but starts no node. */
  public ProcessCluster(Path directory) throws IOException {
    this.directory = directory;
    launcher = Path.of(directory + ".launcher");
    String server =
        ChildJvm.server("512m").stream()
            .map(word -> "'" + word.replace("'", "'\\''") + "'")
            .collect(Collectors.joining(" "));
    Files.writeString(
        launcher,
        """
        #!/bin/sh
        case "$*" in *--tls-key*) export _JAVA_OPTIONS='%s' ;; esac
        exec %s "$@"
        """
            .formatted(OPTIMIZE_HOT_CODE, server));
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    Runtime.getRuntime().addShutdownHook(exitHook);
  }

  /** Runs a command that creates the cluster, on free ports. */
  public void create(String line) {
    run(withOptions(line, " --port-base " + FreePorts.pickBase()));
  }

  /** Inserts options before the flags for the servers, if there are any. */
  private static String withOptions(String line, String options) {
    int end = line.contains(" -- ") ? line.indexOf(" -- ") : line.length();
    return line.substring(0, end) + options + line.substring(end);
  }

  /** Runs {@code up} on the existing cluster, and records the addresses that it reports. */
  Invocation up(String flags) throws IOException {
    Invocation result = attempt("up -o json" + flags);
    assertThat(result.exit()).as(result.err()).isZero();
    summary = JsonTrees.object(result.out());
    return result;
  }

  Invocation attempt(String line) {
    boolean extend = SLOW_COMMANDS.matcher(line).lookingAt() && !line.contains("--timeout");
    String options = " --dir " + directory + (extend ? " --timeout 120" : "");
    System.setProperty("trimaran.launcher", launcher.toString());
    try {
      Invocation result = Invocation.of(withOptions(line, options));
      transcript.append(result.out()).append(result.err());
      return result;
    } finally {
      System.clearProperty("trimaran.launcher");
    }
  }

  /** Sends SIGKILL to a node, and waits until it has exited. */
  public void kill(String name) throws IOException {
    String pid = Files.readAllLines(directory.resolve(name).resolve("process")).getFirst();
    ProcessHandle process = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    process.destroyForcibly();
    process.onExit().join();
  }

  public String run(String line) {
    Invocation result = attempt(line);
    assertThat(result.exit()).as("%s: %s", line, result.err()).isZero();
    return result.out();
  }

  /** Returns {@code host:port} on the first node. Only a cache-only node has a metrics port. */
  String address(Port port) {
    if (port == Port.DASHBOARD) {
      return URI.create((String) Objects.requireNonNull(summary.get("dashboard"))).getAuthority();
    }
    return addresses(port).getFirst();
  }

  List<String> addresses(Port port) {
    String field = port.name().toLowerCase(Locale.ROOT);
    return nodes()
        .filter(node -> node.containsKey(field))
        .map(node -> String.valueOf(node.get(field)))
        .toList();
  }

  List<Long> processIds() {
    return nodes().map(node -> Long.valueOf(String.valueOf(node.get("pid")))).toList();
  }

  private Stream<Map<?, ?>> nodes() {
    return ((List<?>) Objects.requireNonNull(summary.get("nodes")))
        .stream().map(node -> (Map<?, ?>) node);
  }

  LocalCredentials files() {
    return LocalCredentials.in(directory).orElseThrow();
  }

  String password(Password password) {
    return files().read(password);
  }

  CertificateDirectory certificates() {
    return new CertificateDirectory(directory.resolve("certs"));
  }

  /** Returns the options with which curl, etcdctl and redis-cli present a certificate. */
  String tlsOptions(String name) {
    var own = certificates().credential(name);
    return "--cacert %s --cert %s --key %s"
        .formatted(files().authority(), own.certificate(), own.key());
  }

  /** Runs a shell script. Its standard error is merged into its output. */
  Invocation shell(String script) throws IOException {
    Path output = Files.createTempFile(directory.getParent(), "shell", ".out");
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", script)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("NO_PROXY", "127.0.0.1");
    builder.environment().put("ETCDCTL_COMMAND_TIMEOUT", "30s");
    builder.environment().put("ETCDCTL_DIAL_TIMEOUT", "30s");
    Process process = builder.start();
    try {
      Await.until("the script exits", () -> !process.isAlive());
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    return new Invocation(process.exitValue(), Files.readString(output), "");
  }

  /** Returns the body of an HTTPS response, followed by a space and the status code. */
  String curl(Port port, String path, String options) throws IOException {
    return shell("curl -sS -w ' %{http_code}' " + options + " https://" + address(port) + path)
        .out();
  }

  @Override
  public void close() {
    attempt("down --force");
    Runtime.getRuntime().removeShutdownHook(exitHook);
  }
}
