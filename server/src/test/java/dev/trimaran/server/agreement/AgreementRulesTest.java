package dev.trimaran.server.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.Setting;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.identity.PeerAnswers.Answer;
import dev.trimaran.server.identity.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the checks that compare a node with its peers. No test connects to these addresses. */
class AgreementRulesTest {
  private static final Verdict SERVE = new Verdict.Serve();
  private static final Setting KEY = Setting.EVENTS_MASTER_KEY_FILE;

  private static ServerConfig config(int node) {
    List<String> flags = List.of("--name=n" + node, "--initial-cluster=n1=a:1,n2=a:2,n3=a:3");
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, flags, Map.of()));
  }

  private static NodeIdentity founder(int node) {
    return NodeIdentity.fromFlags(config(node));
  }

  private static NodeIdentity restored(int node) {
    return NodeIdentity.alone(config(node), node);
  }

  private static NodeIdentity recovered(int node) {
    NodeIdentity before = founder(node);
    return before.withList(before.list().recoveredBy(before.self()));
  }

  /** Compares the keys of n1 with those of n2 and n3. An exclamation mark means confirmed. */
  private static SettingCheck keys(String own, String... others) {
    List<Answer> peers = new ArrayList<>();
    for (String other : others) {
      int node = peers.size() + 2;
      var profile =
          new Profile(
              1,
              Map.of(KEY.key(), other.replace("!", "")),
              other.endsWith("!") ? Set.of(KEY.key()) : Set.of());
      peers.add(
          new Answer(
              new HostPort("a", node), founder(node), other.isEmpty() ? Profile.UNKNOWN : profile));
    }
    return new SettingCheck(
        new SharedSetting(KEY, SharedSetting.Rule.KEYS, own), founder(1), peers);
  }

  @Test
  void aNodeStopsIfAnotherMasterKeyIsConfirmedAndWaitsOnATie() {
    assertThat(keys("b", "a!").verdict()).isInstanceOf(Verdict.Stop.class);
    assertThat(keys("b", "b", "a!").verdict()).isInstanceOf(Verdict.Stop.class);
    assertThat(keys("off", "a!").verdict()).isInstanceOf(Verdict.Stop.class);
    assertThat(keys("a", "a", "b").verdict()).isEqualTo(SERVE);
    for (SettingCheck tie : List.of(keys("a", "b"), keys("a", "off"), keys("off", "a"))) {
      assertThat(tie.verdict()).isInstanceOf(Verdict.Wait.class);
    }
  }

  @Test
  void theDefaultCompactionDiffersFromKeepingAllHistory() {
    var keepsAll =
        ConfigReader.read(
            ResolvedSettings.of(
                Dialect.TRIMARAN, List.of("--auto-compaction-retention=0"), Map.of()));
    assertThat(SharedSetting.of(keepsAll, false))
        .filteredOn(setting -> !SharedSetting.of(config(1), false).contains(setting))
        .extracting(SharedSetting::setting)
        .containsExactly(Setting.STORE_AUTO_COMPACTION_MODE);
  }

  @Test
  void aMasterKeyRotationMustNotSkipAStep() {
    List<String> steps = List.of("a", "a,b", "b,a", "b");
    for (int own = 0; own < steps.size(); own++) {
      for (int other = 0; other < steps.size(); other++) {
        assertThat(keys(steps.get(own), steps.get(other) + "!").verdict().equals(SERVE))
            .isEqualTo(Math.abs(own - other) <= 1);
      }
    }
  }

  @Test
  void aNodeWithAnUnconfirmedMasterKeyStartsButDoesNotEncrypt() {
    for (SettingCheck check :
        List.of(keys("a"), keys("a", "off!", "off!"), keys("a", "a", "off!"))) {
      assertThat(check.verdict()).isEqualTo(SERVE);
      assertThat(check.obstacle()).isNotEmpty();
    }
    assertThat(keys("a", "a", "b").obstacle()).isEmpty();
  }

  @Test
  void peersWithoutTheSettingAllowWritesButDoNotConfirmTheMasterKey() {
    assertThat(keys("a", "", "").obstacle()).isEmpty();

    assertThat(keys("a", "", "").hasMajority()).isFalse();
  }

  private static Verdict split(
      NodeIdentity self, long sinceMs, NodeIdentity other, long otherSinceMs) {
    var answer =
        new Answer(new HostPort("a", 9), other, new Profile(otherSinceMs, Map.of(), Set.of()));
    return new SplitCheck(self, false, sinceMs, List.of(answer.address())).verdict(List.of(answer));
  }

  @Test
  void exactlyOneOfTwoSeparatelyRestoredOrRecoveredNodesStops() {
    long starting = Profile.NOT_SERVING;
    for (NodeIdentity first : List.of(restored(1), recovered(1))) {
      for (NodeIdentity second : List.of(restored(2), recovered(2))) {
        assertThat(split(first, starting, second, starting)).isInstanceOf(Verdict.Wait.class);
        assertThat(split(second, starting, first, starting)).isInstanceOf(Verdict.Stop.class);
        assertThat(split(first, 8, second, 7)).isInstanceOf(Verdict.Stop.class);
        assertThat(split(second, 7, first, 8)).isInstanceOf(Verdict.Wait.class);
      }
    }
  }

  @Test
  void formerMembersAndUnrelatedClustersDoNotStopANode() {
    assertThat(split(restored(1), 8, founder(2), 7)).isEqualTo(SERVE);
    assertThat(split(recovered(1), 8, founder(2), 7)).isEqualTo(SERVE);
    assertThat(split(founder(1), 8, restored(2), 7)).isEqualTo(SERVE);
    var unrelated = new Answer(new HostPort("a", 2), restored(2));
    assertThat(new SplitCheck(recovered(1), false, 8, List.of()).verdict(List.of(unrelated)))
        .isEqualTo(SERVE);
  }

  @Test
  void anEmptyInitialMemberStopsIfAPeerWasRestoredFromABackup() {
    var answer = new Answer(new HostPort("a", 1), restored(1));
    assertThat(new SplitCheck(founder(2), true, 1, List.of()).verdict(List.of(answer)))
        .isInstanceOf(Verdict.Stop.class);
  }
}
