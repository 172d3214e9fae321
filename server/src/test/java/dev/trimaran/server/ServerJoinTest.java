package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.server.identity.NodeRemovedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In-process servers join, lose their files, change addresses and leave, over real sockets. */
@Tag("slow")
class ServerJoinTest {

  @TempDir Path root;

  private InProcessCluster cluster;

  @BeforeEach
  void create() {
    cluster = newCluster(1);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private InProcessCluster newCluster(int founders) {
    return new InProcessCluster(
        root, founders, "--heartbeat-interval-ms=50", "--election-timeout-ms=500");
  }

  private Membership members(int node) {
    return cluster.host(node).members();
  }

  private void awaitList(int node, Predicate<MemberList> condition) {
    join(members(node).await(condition));
  }

  private NodeId grow(int node) throws IOException {
    NodeId id =
        join(members(1).add(NewMember.of("n" + node, cluster.address(node, Port.PEER)))).id();
    cluster.start(node, "--join=" + cluster.address(1, Port.PEER));
    awaitList(1, list -> list.voters().contains(id) && list.isSettled());
    return id;
  }

  private NodeId found() throws IOException {
    join(cluster.start(1).ready());
    awaitList(1, list -> list.members().getFirst().hasStarted());
    return members(1).list().members().getFirst().id();
  }

  @Test
  void anAddedMemberRejoinsAfterDataLossAndDetectsItsRemoval() throws IOException {
    found();
    grow(2);
    NodeId third = grow(3);
    String join = "--join=" + cluster.address(1, Port.PEER);

    cluster.stop(3);
    Files.write(root.resolve("n3/member/cluster"), new byte[100]);
    Files.write(root.resolve("n3/member/cluster.copy"), new byte[100]);
    assertThatThrownBy(() -> cluster.start(3)).hasMessageContainingAll("damaged", "--join");
    join(cluster.start(3, join).ready());

    cluster.stop(3);
    Files.move(root.resolve("n3"), root.resolve("lost"));
    assertThatThrownBy(() -> cluster.start(3, join)).hasMessageContaining("has run in cluster");
    join(cluster.start(3, join, "--initial-cluster-state=rejoin").ready());

    cluster.stop(3);
    join(members(1).remove(third));
    awaitList(1, list -> list.removed().contains(third));
    join(cluster.start(3).anyStopped());
    cluster.stop(3);
    assertThatThrownBy(() -> cluster.start(3)).isInstanceOf(NodeRemovedException.class);
    assertThat(root.resolve("n3/wal")).isNotEmptyDirectory();
  }

  @Test
  void addedMembersChangeAddressesAndRolesAfterTheInitialMemberLeaves() throws IOException {
    NodeId founder = found();
    NodeId second = grow(2);
    grow(3);
    join(members(2).remove(founder));
    join(cluster.node(1).anyStopped());
    awaitList(3, list -> list.removed().contains(founder));
    cluster.close();
    cluster = newCluster(1); // The same directories, with other ports.
    String moved =
        "--initial-cluster=n2=%s,n3=%s"
            .formatted(cluster.address(2, Port.PEER), cluster.address(3, Port.PEER));
    cluster.start(2, moved);
    cluster.start(3, moved, "--roles=kv,events");
    join(members(3).update(second, List.of(cluster.address(2, Port.PEER))));
    cluster.stop(2);
    join(cluster.start(2, "--roles=kv,events").ready());
    MemberList list = join(members(2).read());
    assertThat(list.group(2).orElseThrow().firstVoters()).isEqualTo(list.voters());
  }
}
