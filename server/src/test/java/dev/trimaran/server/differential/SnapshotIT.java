package dev.trimaran.server.differential;

import static dev.trimaran.raft.client.KvClient.bytes;
import static dev.trimaran.raft.client.KvClient.join;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Seeds;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves snapshots between Trimaran and the etcd on the {@code PATH}, with etcd's own tools. */
@Tag("slow")
class SnapshotIT {

  private static final String IDENTITY = " --name n1 --initial-cluster-token test";
  private static final String AS_ROOT = "--user root:password ";
  private static final RangeRequest ALL_KEYS =
      RangeRequest.newBuilder().setKey(bytes("\0")).setRangeEnd(bytes("\0")).build();

  @TempDir private Path directory = Path.of("");

  private final Random random = new Random(Seeds.first());
  private long compacted;

  private record Result(int exit, String output) {}

  /** A running node, and a client for it. */
  private record Node(ClusterUnderTest cluster, KvClient client) implements AutoCloseable {

    String endpoint() {
      return cluster.endpoints().getFirst();
    }

    long revision() {
      return join(client.get("any")).getHeader().getRevision();
    }

    @Override
    public void close() {
      client.close();
      try (cluster) {
        cluster.shutDown(1);
      }
    }
  }

  @BeforeAll
  static void requireEtcd() {
    TestProgram.assumeEtcd();
  }

  private Node start(Program program, String data) throws Exception {
    var cluster =
        TestProgram.startHealthy(
            program, 1, directory, "--data-dir", directory.resolve(data).toString());
    var config = KvClientConfig.of(cluster.endpoints()).withTimeout(Duration.ofSeconds(30));
    return new Node(cluster, KvClient.connect(config));
  }

  private Result attempt(List<String> program, String arguments) throws Exception {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments.split(" ")));
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.onExit().join().exitValue(), output);
  }

  private String run(List<String> program, String arguments) throws Exception {
    Result result = attempt(program, arguments);
    assertThat(result.exit()).as(result.output()).isZero();
    return result.output();
  }

  private void etcdctl(Node node, String arguments) throws Exception {
    run(List.of("etcdctl", "--endpoints", node.endpoint(), "--command-timeout=30s"), arguments);
  }

  /** Runs an offline command. etcd 3.5 moved those commands from etcdctl to etcdutl. */
  private String etcdutl(String arguments) throws Exception {
    boolean exists =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(entry -> Files.isExecutable(Path.of(entry, "etcdutl")));
    return run(List.of(exists ? "etcdutl" : "etcdctl"), arguments);
  }

  private Node restoreIntoEtcd(Node from, String name) throws Exception {
    etcdctl(from, "snapshot save " + name + ".db");
    assertThat(etcdutl("snapshot status -w json " + name + ".db"))
        .contains("\"revision\":" + from.revision() + ",");
    return startEtcdFromSnapshot(name);
  }

  private Node startEtcdFromSnapshot(String name) throws Exception {
    etcdutl(
        "snapshot restore %1$s.db --data-dir %1$s --initial-cluster n1=http://localhost:2380%2$s"
            .formatted(name, IDENTITY));
    return start(Program.etcd(), name);
  }

  private Result restoreIntoTrimaran(String arguments) throws Exception {
    return attempt(
        TestProgram.trimaran().command(),
        "--listen-peer-urls http://127.0.0.1:0 --restore " + arguments + IDENTITY);
  }

  /** Makes random changes that fill a tree of three levels, and compacts halfway. */
  private void change(Node node, long lease) {
    KvClient client = node.client();
    for (long id : List.of(lease, -lease)) {
      join(client.leaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(900 + lease).build()));
    }
    for (int step = 0; step < 40; step++) {
      var txn = TxnRequest.newBuilder();
      for (int key = 0; key < 60; key += 1 + random.nextInt(4)) {
        txn.addSuccess(randomOperation(bytes("key-" + key), (random.nextInt(3) - 1) * lease));
      }
      long revision = join(client.txn(txn.build())).getHeader().getRevision();
      if (step == 15) {
        compacted = revision;
        join(
            client.compact(
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build()));
      }
    }
  }

  private RequestOp randomOperation(ByteString key, long lease) {
    if (random.nextInt(5) == 0) {
      var delete = DeleteRangeRequest.newBuilder().setKey(key);
      return RequestOp.newBuilder().setRequestDeleteRange(delete).build();
    }
    byte[] value = new byte[List.of(0, 10, 1500, 9000).get(random.nextInt(4))];
    random.nextBytes(value);
    var put =
        PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(value)).setLease(lease);
    return RequestOp.newBuilder().setRequestPut(put).build();
  }

  /** Returns the keys at every readable revision, and the leases with their keys. */
  private List<Object> contents(Node node) {
    KvClient client = node.client();
    assertThatThrownBy(
            () -> join(client.range(ALL_KEYS.toBuilder().setRevision(compacted - 1).build())))
        .hasMessageContaining("compacted");
    List<Object> contents = new ArrayList<>();
    for (long revision = node.revision(); revision >= compacted; revision--) {
      contents.add(revision);
      contents.add(
          join(client.range(ALL_KEYS.toBuilder().setRevision(revision).build())).getKvsList());
    }
    for (long id :
        join(client.leases()).getLeasesList().stream().map(l -> l.getID()).sorted().toList()) {
      var request = LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build();
      var lease = join(client.leaseTimeToLive(request));
      contents.add(List.of(id, lease.getGrantedTTL()));
      contents.add(lease.getKeysList().stream().map(ByteString::toStringUtf8).sorted().toList());
    }
    return contents;
  }

  @Test
  @Tag("soak")
  void keysHistoryAndLeasesGoFromEtcdToTrimaranAndBack() throws Exception {
    System.out.println("replay with -Dsim.seed=" + Seeds.first());
    List<Object> original;
    try (Node etcd = start(Program.etcd(), "etcd")) {
      change(etcd, 1);
      original = contents(etcd);
      etcdctl(etcd, "snapshot save etcd.db");
    }
    assertThat(attempt(TestProgram.trimaran().command(), "--data-dir etcd"))
        .matches(
            start -> start.exit() == 1 && start.output().contains("--restore etcd/member/snap/db"));
    assertThat(
            restoreIntoTrimaran("etcd/member/snap/db --data-dir copy --bump-revision 0").output())
        .contains("has no checksum");
    try (Node copy = start(TestProgram.trimaran(), "copy")) {
      assertThat(contents(copy)).isEqualTo(original);
    }
    assertThat(restoreIntoTrimaran("etcd.db --data-dir ours --bump-revision 0").exit()).isZero();
    try (Node ours = start(TestProgram.trimaran(), "ours")) {
      assertThat(contents(ours)).isEqualTo(original);
      change(ours, 2);
      try (Node etcd = restoreIntoEtcd(ours, "back")) {
        assertThat(contents(etcd)).isEqualTo(contents(ours));
        change(etcd, 3); // etcd must be able to split and merge the pages that Trimaran wrote.
        etcdctl(etcd, "snapshot save changed.db");
        etcdutl("snapshot status changed.db");
      }
    }
  }

  /** Saves the snapshot {@code etcd.db} of an etcd that has users and requires authentication. */
  private void saveEtcdWithUsers() throws Exception {
    try (Node etcd = start(Program.etcd(), "etcd")) {
      join(etcd.client().put("secret", "1"));
      etcdctl(etcd, "user add root:password");
      etcdctl(etcd, "user grant-role root root");
      etcdctl(etcd, "user add service --no-password");
      addUser(etcd, "", "anna");
      etcdctl(etcd, "auth enable");
      etcdctl(etcd, AS_ROOT + "snapshot save etcd.db");
    }
  }

  /** Adds a user who may use the keys that start with the user's name. */
  private void addUser(Node node, String login, String name) throws Exception {
    for (String command :
        List.of(
            "user add NAME:NAME-password",
            "role add NAME",
            "role grant-permission NAME readwrite NAME --prefix",
            "user grant-role NAME NAME")) {
      etcdctl(node, login + command.replace("NAME", name));
    }
  }

  private void assertPermissions(Node node, String name) throws Exception {
    List<String> client = List.of("etcdctl", "--endpoints", node.endpoint());
    String login = "--user " + name + ":" + name + "-password ";
    etcdctl(node, login + "put " + name + "/key value");
    assertThat(attempt(client, login + "get secret").output()).contains("permission denied");
    assertThat(attempt(client, "--user " + name + ":wrong get " + name).output())
        .contains("authentication failed");
    assertThat(attempt(client, "get secret").output()).contains("user name is empty");
    assertThat(run(client, AS_ROOT + "user list")).contains(name, "service");
  }

  @Test
  void usersAndRolesGoFromEtcdToTrimaranAndBack() throws Exception {
    saveEtcdWithUsers();
    assertThat(restoreIntoTrimaran("etcd.db --data-dir ours").output())
        .contains("3 users and 1 roles; authentication is on");
    try (Node ours = start(TestProgram.trimaran(), "ours")) {
      assertPermissions(ours, "anna");
      addUser(ours, AS_ROOT, "bert");
      etcdctl(ours, AS_ROOT + "snapshot save back.db");
    }
    try (Node etcd = startEtcdFromSnapshot("back")) {
      assertPermissions(etcd, "anna");
      assertPermissions(etcd, "bert");
    }
  }

  @Test
  void usersCanBeDiscardedAndARaisedRevisionReachesEtcd() throws Exception {
    saveEtcdWithUsers();
    long microsBefore = System.currentTimeMillis() * 1000;
    assertThat(restoreIntoTrimaran("etcd.db --data-dir ours --restore-without-auth").output())
        .contains("users and roles were not restored");
    try (Node ours = start(TestProgram.trimaran(), "ours");
        Node etcd = restoreIntoEtcd(ours, "back")) {
      compacted = ours.revision();
      assertThat(compacted).isGreaterThan(microsBefore);
      assertThat(contents(etcd)).isEqualTo(contents(ours)).startsWith(compacted);
      assertThat(join(etcd.client().put("next", "")).getHeader().getRevision())
          .isEqualTo(compacted + 1);
    }
  }
}
