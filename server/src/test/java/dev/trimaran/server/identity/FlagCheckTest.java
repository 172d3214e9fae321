package dev.trimaran.server.identity;

import static dev.trimaran.raft.node.model.ClusterMember.State.JOINING;
import static dev.trimaran.raft.node.model.ClusterMember.State.VOTER;
import static dev.trimaran.server.identity.Flags.FOUNDERS;
import static dev.trimaran.server.identity.Flags.LATER_ID;
import static dev.trimaran.server.identity.Flags.answers;
import static dev.trimaran.server.identity.Flags.config;
import static dev.trimaran.server.identity.Flags.founded;
import static dev.trimaran.server.identity.Flags.grown;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.server.config.HostPort;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks which flags are compatible with an existing data directory. */
class FlagCheckTest {

  private static final NodeIdentity LATER = grown("n4", VOTER, true).forMember(LATER_ID, "n4");

  private static FlagCheck check(NodeIdentity stored, String... flags) {
    return new FlagCheck(config(flags), stored);
  }

  private static void assertRejected(FlagCheck check, PeerAnswers answers, String part) {
    assertThatThrownBy(() -> check.verify(answers))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("belongs to node", "Nothing was changed", part);
  }

  @Test
  void acceptsTheOldFlagsAndNoClusterFlags() throws IOException {
    FlagCheck old = check(grown("n4", VOTER, true), "--name=n1", FOUNDERS);
    old.verify(answers());
    assertThat(old.unlistedAddresses()).isEmpty();
    assertThat(old.warnings()).isEmpty();
    check(founded("--initial-cluster-token=t"), "--name=n1").verify(answers());
    check(LATER, "--name=n4").verify(answers());
    check(LATER, "--name=n4", "--join=a:1", "--initial-cluster-token=any").verify(answers());
  }

  @Test
  void anInitialMemberMayBeRenamedIfItsIdsStayTheSame() throws IOException {
    check(founded(), "--name=x", "--initial-cluster=x=a:1,n2=b:1,n3=c:1").verify(answers());
  }

  @Test
  void rejectsTheFlagsOfAnotherNodeOrAnotherToken() {
    assertRejected(check(founded(), "--name=n2", FOUNDERS), answers(), "(n1)");
    assertRejected(check(LATER), answers(), "(n4)");
    assertRejected(
        check(founded(), "--name=n1", FOUNDERS, "--initial-cluster-token=t"), answers(), "token");
  }

  @Test
  void newAddressesAreAcceptedUnlessAnotherClusterExpectsThisNodeThere() throws IOException {
    FlagCheck moved = check(founded(), "--name=n1", "--initial-cluster=n1=d:1,n2=e:1,n3=c:1");
    assertThat(moved.unlistedAddresses()).containsExactly(new HostPort("e", 1));
    assertThat(moved.warnings()).singleElement().asString().contains("member update n1 d:1");
    moved.verify(answers(founded()));
    NodeIdentity other = grown("n1", JOINING, false);
    assertRejected(
        moved, answers(new NodeIdentity(7, other.self(), "n2", "t", other.list())), "cluster 7");
  }

  @Test
  void aStandaloneNodeCannotJoinAClusterWithItsExistingData() throws IOException {
    NodeIdentity alone = NodeIdentity.fromFlags(config("--name=n1"));
    assertRejected(check(alone, "--name=n1", "--join=a:1"), answers(), "empty directory");
    assertRejected(check(alone, "--name=n1", FOUNDERS), answers(), "member add");
    check(NodeIdentity.alone(config("--name=n1", FOUNDERS), 7), "--name=n1", FOUNDERS)
        .verify(answers());
  }

  @Test
  void warnsThatTheFlagsAddNoMember() {
    assertThat(check(founded(), "--name=n1", FOUNDERS + ",n4=d:1").warnings())
        .singleElement()
        .asString()
        .contains("member add n4 d:1");
  }
}
