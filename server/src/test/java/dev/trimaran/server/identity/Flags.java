package dev.trimaran.server.identity;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Settings and member lists for the tests of this package. No test connects to these addresses. */
final class Flags {

  static final String FOUNDERS = "--initial-cluster=n1=a:1,n2=b:1,n3=c:1";
  static final NodeId LATER_ID = new NodeId(44);

  private Flags() {}

  static ServerConfig config(String... flags) {
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, List.of(flags), Map.of()));
  }

  /** Returns the identity of n1 in a cluster of three whose members have never changed. */
  static NodeIdentity founded(String... more) {
    List<String> flags = new ArrayList<>(List.of("--name=n1", FOUNDERS));
    flags.addAll(List.of(more));
    return NodeIdentity.fromFlags(config(flags.toArray(String[]::new)));
  }

  /** Returns the identity of n1 after a member was added at {@code d:1}. */
  static NodeIdentity grown(String name, ClusterMember.State state, boolean hasStarted) {
    MemberList list = founded().list();
    List<ClusterMember> members = new ArrayList<>(list.members());
    members.add(
        new ClusterMember(
            LATER_ID, name, List.of("d:1"), state, hasStarted ? 3 : 0, Set.of(), null));
    return founded().withList(new MemberList(hasStarted ? 9 : 8, 8, members, list.groups()));
  }

  /** Returns the answers of members at {@code a:1}, {@code a:2} and so on. */
  static PeerAnswers answers(NodeIdentity... identities) {
    List<PeerAnswers.Answer> answers = new ArrayList<>();
    for (NodeIdentity identity : identities) {
      answers.add(new PeerAnswers.Answer(new HostPort("a", answers.size() + 1), identity));
    }
    return new PeerAnswers(answers, List.of(), List.of("b:1: Connection refused"));
  }
}
