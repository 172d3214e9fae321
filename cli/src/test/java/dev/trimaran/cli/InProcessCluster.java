package dev.trimaran.cli;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.events.EventServer;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A key-value store or an event store whose nodes run in the test's process. */
public final class InProcessCluster implements AutoCloseable {

  private final String role;
  private final Path directory;
  private final List<String> addresses;
  private final List<String> peers;
  private final List<RunningRoles> nodes = new ArrayList<>();
  private Path data;
  private @Nullable KvClient client;

  private InProcessCluster(String role, Path directory, int size) throws IOException {
    this.role = role;
    this.directory = directory;
    addresses = freeAddresses(size);
    peers = freeAddresses(size);
    data = Files.createTempDirectory(directory, role);
    restart();
  }

  static InProcessCluster keyValueStore(Path directory) throws IOException {
    return keyValueStore(directory, 1);
  }

  static InProcessCluster keyValueStore(Path directory, int size) throws IOException {
    return new InProcessCluster("kv", directory, size);
  }

  public static InProcessCluster eventStore(Path directory, int size) throws IOException {
    return new InProcessCluster("events", directory, size);
  }

  private static List<String> freeAddresses(int count) {
    return FreePorts.pick(count).stream().map(port -> "127.0.0.1:" + port).toList();
  }

  /** Restarts without data, but with the same addresses and the same cluster ID. */
  void recreate(String... flags) throws IOException {
    data = Files.createTempDirectory(directory, role);
    restart(flags);
  }

  void restart(String... flags) throws IOException {
    close();
    List<String> members =
        IntStream.range(0, peers.size()).mapToObj(i -> "n" + i + "=" + peers.get(i)).toList();
    for (int i = 0; i < peers.size(); i++) {
      List<String> words = new ArrayList<>(List.of(flags));
      words.add("--roles=" + role);
      words.add("--name=n" + i);
      words.add("--data-dir=" + data.resolve("n" + i));
      words.add((role.equals("kv") ? "--listen-client=" : "--events-listen=") + addresses.get(i));
      words.add("--listen-peer=" + peers.get(i));
      words.add("--initial-cluster=" + String.join(",", members));
      var config = ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
      nodes.add(RunningRoles.start(config, Instruments.NONE));
    }
    for (RunningRoles node : nodes) {
      node.ready().orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
  }

  /** Returns the client addresses, separated by commas. */
  public String addresses() {
    return String.join(",", addresses);
  }

  /** Runs a command against this cluster. */
  public Invocation attempt(String line) {
    return Invocation.of(line + " --endpoints " + addresses());
  }

  /** Returns a client of the key-value store, without TLS. */
  synchronized KvClient client() {
    if (client == null) {
      client = EtcdProcess.connect(addresses);
    }
    return client;
  }

  /** Returns the components of a running node of the event store. */
  public EventServer.Parts parts() {
    return Objects.requireNonNull(nodes.getFirst().events()).parts();
  }

  void stopLastNode() {
    nodes.removeLast().close();
  }

  /** Stops the leader of the event store. */
  public void stopLeader() {
    RunningRoles leader =
        Await.value("a node leads", () -> nodes.stream().filter(InProcessCluster::leads).findAny());
    nodes.remove(leader);
    leader.close();
  }

  private static boolean leads(RunningRoles node) {
    var view = Objects.requireNonNull(node.host()).eventGroup().view();
    return view.self().equals(view.leader());
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
      client = null;
    }
    nodes.forEach(RunningRoles::close);
    nodes.clear();
  }
}
