package dev.trimaran.server.identity;

import static dev.trimaran.raft.node.model.ClusterMember.State.JOINING;
import static dev.trimaran.raft.node.model.ClusterMember.State.REMOVED;
import static dev.trimaran.raft.node.model.ClusterMember.State.VOTER;
import static dev.trimaran.server.identity.Flags.FOUNDERS;
import static dev.trimaran.server.identity.Flags.LATER_ID;
import static dev.trimaran.server.identity.Flags.answers;
import static dev.trimaran.server.identity.Flags.config;
import static dev.trimaran.server.identity.Flags.founded;
import static dev.trimaran.server.identity.Flags.grown;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.identity.JoinRules.Decision;
import dev.trimaran.server.identity.JoinRules.Refuse;
import dev.trimaran.server.identity.JoinRules.Run;
import dev.trimaran.server.identity.JoinRules.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the rules that decide how a node with an empty data directory starts. */
class JoinRulesTest {

  private static final String REJOIN = "--initial-cluster-state=rejoin";
  private static final String EXISTING = "--initial-cluster-state=existing";
  private static final PeerAnswers OLD_RELEASE =
      new PeerAnswers(List.of(), List.of(new HostPort("a", 1)), List.of());

  private static Decision decide(PeerAnswers answers, String... flags) {
    return new JoinRules(config(flags)).decide(answers);
  }

  private static Decision join(PeerAnswers answers, String... more) {
    Stream<String> flags = Stream.of("--name=n4", "--advertise-peer=d:1", "--join=a:1");
    return decide(answers, Stream.concat(flags, Stream.of(more)).toArray(String[]::new));
  }

  private static void assertSays(Decision decision, Class<?> kind, String... parts) {
    assertThat(decision).isInstanceOf(kind).asString().contains(parts);
  }

  @Test
  void initialAndAddedMembersCanUseTheSameSettings() {
    String join = "--join=a:1,b:1,c:1";
    var founder = new JoinRules(Flags.config("--name=n1", Flags.FOUNDERS, join));
    assertThat(founder.decide(Flags.answers())).isEqualTo(new JoinRules.Run(Flags.founded()));

    var later =
        new JoinRules(Flags.config("--name=n4", "--advertise-peer=d:1", Flags.FOUNDERS, join));
    NodeIdentity added = Flags.grown("n4", ClusterMember.State.JOINING, false);
    assertThat(later.decide(Flags.answers())).isInstanceOf(JoinRules.Wait.class);
    assertThat(later.decide(Flags.answers(added)))
        .isEqualTo(new JoinRules.Run(added.forMember(Flags.LATER_ID, "n4")));

    var alone = new JoinRules(Flags.config("--name=n1", "--initial-cluster=n1=a:1", join));
    assertThat(alone.decide(Flags.answers())).isInstanceOf(JoinRules.Wait.class);
  }

  @Test
  void anInitialMemberUsesItsFlagsIfNoPeerRespondsOrMembersAreUnchanged() {
    for (PeerAnswers answers : List.of(answers(), answers(founded()))) {
      assertThat(decide(answers, "--name=n1", FOUNDERS)).isEqualTo(new Run(founded()));
      assertSays(decide(answers, "--name=n1", FOUNDERS, EXISTING), Refuse.class, "is empty, but");
    }
  }

  @Test
  void anInitialMemberUsesItsOwnFlagsIfAPeerIsMisconfigured() {
    NodeIdentity mistaken = founded("--initial-cluster-token=other");
    assertThat(decide(answers(mistaken), "--name=n1", FOUNDERS)).isEqualTo(new Run(founded()));
    assertThat(decide(answers(mistaken, founded()), "--name=n1", FOUNDERS))
        .isEqualTo(new Run(founded()));
  }

  @Test
  void aWipedInitialMemberWithANewAddressDoesNotBootstrapACluster() {
    MemberList list = founded().list();
    List<ClusterMember> members = new ArrayList<>(list.members());
    members.set(
        1, new ClusterMember(members.get(1).id(), "n2", List.of("e:1"), VOTER, 3, Set.of(), null));
    NodeIdentity updated = founded().withList(new MemberList(5, 0, members, list.groups()));
    assertSays(
        decide(answers(updated), "--name=n2", "--initial-cluster=n1=a:1,n2=e:1,n3=c:1"),
        Refuse.class,
        "has run");
  }

  @Test
  void aJoiningNodeNeverBootstrapsACluster() {
    assertSays(join(answers()), Wait.class, "b:1: Connection refused", "--join");
  }

  @Test
  void anEmptyNodeRefusesToStartBesideAnOldRelease() {
    assertSays(join(OLD_RELEASE), Refuse.class, "at a:1", "before 0.8.0");
    assertSays(decide(OLD_RELEASE, "--name=n1", FOUNDERS), Refuse.class, "before 0.8.0");
  }

  @Test
  void aRejoiningNodeWaitsForAResponse() {
    assertSays(decide(answers(), "--name=n1", FOUNDERS, REJOIN), Wait.class, "no member answers");
    PeerAnswers nobodyToAsk = new PeerAnswers(List.of(), List.of(), List.of());
    assertSays(decide(nobodyToAsk, REJOIN), Refuse.class, "no other voter", "--join");
  }

  @Test
  void anAddedMemberJoinsWithItsListedId() {
    for (String listedName : List.of("n4", "")) {
      NodeIdentity cluster = grown(listedName, JOINING, false);
      Run expected = new Run(cluster.forMember(LATER_ID, "n4"));
      assertThat(join(answers(founded(), cluster))).isEqualTo(expected);
      assertThat(decide(answers(cluster), "--name=n4", FOUNDERS + ",n4=d:1", EXISTING))
          .isEqualTo(expected);
    }
  }

  @Test
  void aMemberThatHasRunBeforeNeedsRejoin() {
    NodeIdentity cluster = grown("n4", VOTER, true);
    assertSays(join(answers(cluster)), Refuse.class, "has run", "mounted", "rejoin");
    assertThat(join(answers(cluster), REJOIN))
        .isEqualTo(new Run(cluster.forMember(LATER_ID, "n4")));
  }

  @Test
  void anUnknownOrRemovedNodeWaitsToBeAdded() {
    for (NodeIdentity cluster : List.of(founded(), grown("n4", REMOVED, true))) {
      assertSays(join(answers(cluster)), Wait.class, "trimaran member add n4 d:1");
      assertSays(join(answers(cluster), REJOIN), Wait.class, "trimaran member add n4 d:1");
    }
  }

  @Test
  void extendingInitialClusterDoesNotBootstrapASecondCluster() {
    NodeIdentity alone = NodeIdentity.fromFlags(config("--name=n1", "--advertise-peer=a:1"));
    assertSays(decide(answers(alone), "--name=n2", FOUNDERS), Wait.class, "member add n2 b:1");
  }

  @Test
  void nameAndAddressMustMatchTheSameMember() {
    assertSays(join(answers(grown("n5", JOINING, false))), Wait.class, "belongs to the member n5");
    PeerAnswers added = answers(grown("n4", JOINING, false));
    assertSays(
        decide(added, "--name=n4", "--advertise-peer=e:1", "--join=a:1"),
        Wait.class,
        "lists n4 at d:1",
        "member update n4 e:1");
    assertSays(
        decide(
            answers(grown("", JOINING, false)), "--name=n2", "--advertise-peer=d:1", "--join=a:1"),
        Refuse.class,
        "another member named n2");
  }

  @Test
  void addressesOfTwoClustersAreRejected() {
    PeerAnswers mixed = answers(grown("n4", JOINING, false), founded("--initial-cluster-token=x"));
    assertSays(join(mixed), Refuse.class, "different clusters", "a:1", "a:2");
  }

  @Test
  void joinFlagsThatCannotWorkAreRejectedAtOnce() {
    assertRejected("no name", "--join=a:1");
    assertRejected("no port", "--name=n4", "--join=a");
    assertRejected("cannot be connected to", "--name=n4", "--join=:2380");
    assertRejected("own address", "--name=n4", "--join=127.0.0.1:2380");
    assertRejected("--advertise-peer", "--name=n4", "--join=a:1", "--listen-peer=127.0.0.1:0");
    assertRejected("runs no Raft group", "--name=n4", "--join=a:1", "--roles=cache");
  }

  private static void assertRejected(String part, String... flags) {
    assertThatThrownBy(() -> config(flags))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(part);
  }
}
