package dev.trimaran.server.jetcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.cluster.Member;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.options.GetOption;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** etcdctl and jetcd each add a learner, promote it and remove the leader while writes continue. */
@Tag("slow")
class MemberChangesIT {

  @TempDir static Path directory;

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int LEARNER = 4;

  /** The member API, as one client program offers it. Each call goes to the given endpoint. */
  private interface Operator {
    long addLearner(String endpoint, String peerUrl) throws Exception;

    void promote(String endpoint, long id) throws Exception;

    void remove(String endpoint, long id) throws Exception;
  }

  private static final class Jetcd implements Operator {
    @Override
    public long addLearner(String endpoint, String peerUrl) throws Exception {
      try (Client client = client(List.of(endpoint))) {
        List<URI> urls = List.of(URI.create(peerUrl));
        return get(client.getClusterClient().addMember(urls, true)).getMember().getId();
      }
    }

    @Override
    public void promote(String endpoint, long id) throws Exception {
      try (Client client = client(List.of(endpoint))) {
        get(client.getClusterClient().promoteMember(id));
      }
    }

    @Override
    public void remove(String endpoint, long id) throws Exception {
      try (Client client = client(List.of(endpoint))) {
        get(client.getClusterClient().removeMember(id));
      }
    }
  }

  private static final class Etcdctl implements Operator {
    @Override
    public long addLearner(String endpoint, String peerUrl) throws Exception {
      String out = member(endpoint, "add", "n4", "--learner", "--peer-urls", peerUrl);
      assertThat(out).contains("n1=", "n4=" + peerUrl, "ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
      return Long.parseUnsignedLong(out.strip().split("\\s+")[1], 16);
    }

    @Override
    public void promote(String endpoint, long id) throws Exception {
      member(endpoint, "promote", Long.toHexString(id));
    }

    @Override
    public void remove(String endpoint, long id) throws Exception {
      member(endpoint, "remove", Long.toHexString(id));
    }

    private static String member(String endpoint, String... words) throws Exception {
      List<String> line =
          new ArrayList<>(
              List.of("etcdctl", "--endpoints", endpoint, "--command-timeout=30s", "member"));
      line.addAll(List.of(words));
      var builder = new ProcessBuilder(line).redirectErrorStream(true);
      builder.environment().put("ETCDCTL_API", "3");
      Process process = builder.start();
      String out = new String(process.getInputStream().readAllBytes(), UTF_8);
      if (process.waitFor() != 0) {
        throw new IOException(out);
      }
      return out;
    }
  }

  /** Writes distinct keys one after the other, and records the acknowledged ones. */
  private static final class Writer implements AutoCloseable {

    final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Client client;
    private final Thread thread;

    Writer(List<String> endpoints) {
      client = client(endpoints);
      thread = Thread.ofPlatform().daemon().start(this::write);
    }

    private void write() {
      for (int i = 0; ; i++) {
        try {
          client.getKVClient().put(bytes("w/" + i), bytes("v")).get(3, TimeUnit.SECONDS);
          acknowledged.add("w/" + i);
          Await.pause(Duration.ofMillis(5));
        } catch (ExecutionException | TimeoutException e) {
          // A write to the node that is exiting may fail. The test checks that writes resume.
        } catch (InterruptedException e) {
          return;
        }
      }
    }

    void awaitProgress() throws Exception {
      int target = acknowledged.size() + 20;
      Await.until("writes are acknowledged", () -> acknowledged.size() >= target);
    }

    @Override
    public void close() {
      thread.interrupt();
      client.close();
    }
  }

  @Test
  void etcdctlReplacesTheLeaderUnderWrites() throws Exception {
    TestProgram.assumeEtcd();
    replaceTheLeader(new Etcdctl());
  }

  @Test
  void jetcdReplacesTheLeaderUnderWrites() throws Exception {
    replaceTheLeader(new Jetcd());
  }

  private static void replaceTheLeader(Operator operator) throws Exception {
    try (ClusterUnderTest cluster = TestProgram.startHealthy(TestProgram.trimaran(), 3, directory);
        Writer writer = new Writer(cluster.endpoints());
        Client founders = client(cluster.endpoints())) {
      String first = cluster.endpoints().getFirst();
      writer.awaitProgress();

      ClusterLayout layout = cluster.layout();
      long id = operator.addLearner(first, "http://" + layout.address(LEARNER, Port.PEER));
      assertThatThrownBy(() -> operator.promote(first, id))
          .hasMessageContaining("can only promote a learner member which is in sync with leader");
      layout.server(LEARNER).start(layout.etcdMember(LEARNER, cluster.program(), "http"));
      cluster.awaitProbe(Port.CLIENT, "/health");
      String learner = layout.address(LEARNER, Port.CLIENT);
      assertThat(members(founders)).filteredOn(Member::isLearner).hasSize(1);
      assertThatThrownBy(() -> operator.promote(learner, id))
          .hasMessageContaining("rpc not supported for learner");
      writer.awaitProgress();

      Await.until("the learner is promoted", () -> isPromoted(operator, first, id));
      assertThat(members(founders)).hasSize(4).noneMatch(Member::isLearner);
      writer.awaitProgress();

      int leader = leader(cluster, founders);
      String endpoint = cluster.endpoints().get(leader);
      operator.remove(endpoint, status(founders, endpoint).getHeader().getMemberId());
      assertThat(cluster.servers().get(leader).awaitExit(TIMEOUT)).isZero();
      writer.awaitProgress();

      // The quorum now needs the new member, because two of the initial members are gone.
      cluster.servers().get((leader + 1) % 3).kill();
      writer.awaitProgress();
      assertStored(learner, Set.copyOf(writer.acknowledged), "n" + (leader + 1));
      assertThat(cluster.crashReport()).isEmpty();
    }
  }

  private static void assertStored(String endpoint, Set<String> keys, String removed)
      throws Exception {
    try (Client client = client(List.of(endpoint))) {
      var all = GetOption.builder().isPrefix(true).withKeysOnly(true).build();
      Set<String> missing = new HashSet<>(keys);
      get(client.getKVClient().get(bytes("w/"), all))
          .getKvs()
          .forEach(kv -> missing.remove(kv.getKey().toString(UTF_8)));
      assertThat(missing).isEmpty();
      assertThat(members(client))
          .extracting(Member::getName)
          .hasSize(3)
          .contains("n4")
          .doesNotContain(removed);
    }
  }

  private static boolean isPromoted(Operator operator, String endpoint, long id) throws Exception {
    try {
      operator.promote(endpoint, id);
      return true;
    } catch (IOException | ExecutionException e) {
      assertThat(e).hasMessageContaining("in sync with leader");
      return false;
    }
  }

  /**
   * Returns the index of the leader, which is a founder because the promotion causes no election.
   */
  private static int leader(ClusterUnderTest cluster, Client client) throws Exception {
    for (int node = 0; node < cluster.endpoints().size(); node++) {
      var status = status(client, cluster.endpoints().get(node));
      if (status.getLeader() == status.getHeader().getMemberId()) {
        return node;
      }
    }
    throw new AssertionError("no founder is the leader");
  }

  private static StatusResponse status(Client client, String endpoint) throws Exception {
    return get(client.getMaintenanceClient().statusMember("http://" + endpoint));
  }

  private static List<Member> members(Client client) throws Exception {
    return get(client.getClusterClient().listMember()).getMembers();
  }

  private static Client client(List<String> endpoints) {
    return Client.builder()
        .endpoints(endpoints.stream().map(each -> "http://" + each).toArray(String[]::new))
        .build();
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
