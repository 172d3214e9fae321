package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.cluster.LocalCredentials;
import dev.trimaran.cli.cluster.LocalCredentials.Password;
import dev.trimaran.cli.output.JsonReader;
import dev.trimaran.pki.CertificateDirectory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A local cluster that a test secures, and the programs that the test runs against it. */
final class SecureCluster implements AutoCloseable {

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

  final Path directory;

  /** Everything that the commands have printed. */
  final StringBuilder transcript = new StringBuilder();

  private Map<?, ?> summary = Map.of();

  SecureCluster(Path directory) {
    this.directory = directory;
  }

  /** Returns a base below the ports of other tests and of outgoing connections. */
  static int randomPortBase() {
    return ThreadLocalRandom.current().nextInt(10_000, 12_000);
  }

  /** Runs a command that creates a cluster, with other ports until it finds free ones. */
  void create(String line) {
    Invocation result;
    do {
      result = attempt(line + " --port-base " + randomPortBase());
    } while (result.err().contains("cannot be opened"));
    assertThat(result.exit()).as(result.err()).isZero();
  }

  /** Runs {@code up} on the existing cluster, and remembers the addresses that it reports. */
  Invocation up(String flags) throws IOException {
    Invocation result = attempt("up --timeout 120 -o json" + flags);
    assertThat(result.exit()).as(result.err()).isZero();
    summary = (Map<?, ?>) Objects.requireNonNull(JsonReader.read(result.out().getBytes(UTF_8)));
    return result;
  }

  Invocation attempt(String line) {
    Invocation result = Invocation.of(line + " --dir " + directory);
    transcript.append(result.out()).append(result.err());
    return result;
  }

  String run(String line) {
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
  Invocation shell(String script) throws IOException, InterruptedException {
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
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("a client hangs").isTrue();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    return new Invocation(process.exitValue(), Files.readString(output), "");
  }

  /** Returns the body of an HTTPS response, followed by a space and the status code. */
  String curl(Port port, String path, String options) throws IOException, InterruptedException {
    return shell("curl -sS -w ' %{http_code}' " + options + " https://" + address(port) + path)
        .out();
  }

  @Override
  public void close() {
    attempt("down --force");
  }
}
