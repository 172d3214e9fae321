package dev.trimaran.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A server process with all roles, a heap of 256 MB, and data up to its limits. */
final class FullNode implements AutoCloseable {

  private static final Pattern USED =
      Pattern.compile(
          "trimaran_memory_used_bytes\\{kind=\"(?:work|direct)\",purpose=\"(\\w+)\"} (\\S+)");

  private final ClusterUnderTest cluster;
  private final Target target;
  private final Map<String, RecipeBook> books;

  FullNode(Path directory) throws IOException {
    var program =
        new Program("trimaran", ChildJvm.serverWithG1("256m"), Map.of(), Program.Flags.EVENTS);
    Program server = TestProgram.withMasterKey(program.with("server"));
    var spec = new ClusterSpec(server, Set.of(Role.values()), 1, 1, false, Await.TIMEOUT);
    cluster = ClusterUnderTest.prepare(spec, directory);
    ClusterLayout layout = cluster.layout();
    target =
        new Target(
            layout.port(1, Port.CLIENT),
            layout.port(1, Port.EVENTS),
            layout.port(1, Port.CACHE),
            layout.port(1, Port.CACHE_CLUSTER),
            layout.port(1, Port.DASHBOARD),
            FreePorts.pick(1).getFirst());
    books = Books.open(target);
  }

  void startAndFill() throws Exception {
    cluster.launch(
        cluster
            .program()
            .with("--listen-metrics", Target.address(target.metrics()))
            .with("--dashboard-listen", Target.address(target.dashboard()))
            .with("--cache-shards", "1", "--cache-max-memory-policy", "noeviction")
            .with("--cache-debug-command", "yes"),
        1);
    cluster.awaitProbe(Port.CLIENT, "/readyz");
    for (RecipeBook book : books.values()) {
      book.fill();
    }
    checkSmallRequests();
  }

  Map<String, RecipeBook> books() {
    return books;
  }

  ServerProcess process() {
    return cluster.layout().server(1);
  }

  /** A node that runs out of direct memory does not exit, so the log is checked as well. */
  void checkSmallRequests() throws Exception {
    get("/livez");
    for (RecipeBook book : books.values()) {
      book.checkSmallRequest();
    }
    assertThat(process().log().stream().filter(line -> line.contains("MemoryError")).limit(3))
        .isEmpty();
  }

  /** Returns the bytes of work in progress by purpose. */
  Map<String, Long> workBytes() throws IOException {
    Map<String, Long> bytes = new TreeMap<>();
    USED.matcher(get("/metrics"))
        .results()
        .forEach(used -> bytes.put(used.group(1), (long) Double.parseDouble(used.group(2))));
    return bytes;
  }

  /** Returns the metrics that show who holds the memory. */
  String describeMemory() {
    try {
      return get("/metrics")
          .lines()
          .filter(line -> line.startsWith("trimaran_memory_used_bytes"))
          .collect(Collectors.joining("\n"));
    } catch (IOException e) {
      return "the metrics are unavailable: " + e;
    }
  }

  private String get(String path) throws IOException {
    URLConnection connection =
        URI.create("http://" + Target.address(target.metrics()) + path).toURL().openConnection();
    connection.setReadTimeout((int) Await.TIMEOUT.toMillis());
    try (var body = connection.getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() throws IOException {
    cluster.close();
    books.values().forEach(RecipeBook::close);
    cluster.deleteData();
  }
}
