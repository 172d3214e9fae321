package dev.trimaran.server.host;

import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostedGroupsTest {

  @TempDir Path directory;

  private ServerConfig config(String state) {
    return single(directory, "--initial-cluster-state=" + state);
  }

  private List<Long> rejoining(String state, NodeIdentity identity) throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test")) {
      var hosted = new HostedGroups(config(state), identity, disk);
      return LongStream.rangeClosed(1, 4)
          .filter(id -> hosted.founded(id).rejoin())
          .boxed()
          .toList();
    }
  }

  @Test
  void anInterruptedRejoinContinuesWithTheEstablishedGroupsOnly() throws IOException {
    NodeIdentity alone = NodeIdentity.fromFlags(config("new"));
    var other = ClusterMember.founder(new NodeId(2), "other", List.of("b:1"));
    Set<NodeId> both = Set.of(alone.self(), other.id());
    List<MemberList.Group> groups =
        LongStream.rangeClosed(1, 5)
            .mapToObj(id -> new MemberList.Group(id, both, id < HostedGroups.SUBJECT_KEYS, 0))
            .toList();
    NodeIdentity identity =
        alone.withList(new MemberList(9, 0, List.of(alone.member(), other), groups));
    assertThat(rejoining("rejoin", identity)).containsExactly(1L, 2L, 3L, 4L);

    startReady(config("new")).close();
    assertThat(rejoining("rejoin", identity)).containsExactly(HostedGroups.EVENTS);
    assertThat(rejoining("existing", identity)).isEmpty();
  }
}
