package dev.trimaran.cache.cluster.gossip;

import static dev.trimaran.cache.cluster.gossip.Gossip.Health.ALIVE;
import static dev.trimaran.cache.cluster.gossip.Gossip.Health.DEAD;
import static dev.trimaran.cache.cluster.gossip.Gossip.Health.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.cluster.gossip.Gossip.Health;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Body;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Known;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Metadata;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Nack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.OnlyRumors;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ping;
import dev.trimaran.cache.cluster.gossip.GossipMessage.PingRequest;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Push;
import dev.trimaran.cache.cluster.table.ClusterBug;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One scenario for each rule. The member under test has run ID 0, and the test plays its peers 1 to
 * 8.
 */
class GossipRulesTest {

  private record Sent(int to, GossipMessage message) {}

  private final List<Sent> sent = new ArrayList<>();

  /** The peers that ack each ping. */
  private final Set<Integer> answering = new HashSet<>(runs(9));

  private long nowMs = -5_000;
  private Gossip gossip = start(9, Set.of());

  private static Set<Integer> runs(int count) {
    return IntStream.range(0, count).boxed().collect(Collectors.toSet());
  }

  private Gossip start(int members, Set<ClusterBug> bugs) {
    Gossip started = new Gossip(0, GossipTimes.LAN, new SeededRandomness(1), this::record, bugs);
    started.members(runs(members), nowMs);
    return started;
  }

  private void record(int to, byte[] bytes) {
    try {
      sent.add(new Sent(to, GossipCodec.decode(bytes)));
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  private void receive(int from, GossipMessage message) {
    try {
      gossip.received(from, GossipCodec.encode(message), nowMs);
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  private void receive(int from, Body body) {
    receive(from, new GossipMessage(0, body, List.of()));
  }

  private void hear(int from, Rumor... rumors) {
    receive(from, new GossipMessage(0, new OnlyRumors(), List.of(rumors)));
  }

  private void pass(long ms) {
    for (long endMs = nowMs + ms; nowMs < endMs; ) {
      int seen = sent.size();
      nowMs += 20;
      gossip.tick(nowMs);
      for (Sent one : List.copyOf(sent.subList(seen, sent.size()))) {
        if (one.message().body() instanceof Ping ping && answering.contains(one.to())) {
          receive(one.to(), new Ack(ping.number(), Metadata.NONE));
        }
      }
      gossip.check();
    }
  }

  private List<Sent> sent(Class<? extends Body> kind) {
    return sent.stream().filter(one -> kind.isInstance(one.message().body())).toList();
  }

  private List<Rumor> rumorsSent() {
    return sent.stream().flatMap(one -> one.message().rumors().stream()).toList();
  }

  /** Advances the time until the next probe has started, and returns its target. */
  private int nextProbe() {
    sent.clear();
    while (sent(Ping.class).isEmpty()) {
      pass(20);
    }
    return sent(Ping.class).getFirst().to();
  }

  private long numberOfProbe() {
    return ((Ping) sent(Ping.class).getFirst().message().body()).number();
  }

  @Test
  void eachRoundProbesEachMemberOnce() {
    pass(16_000);
    List<Integer> targets = sent(Ping.class).stream().map(Sent::to).toList();
    assertThat(targets.subList(0, 8)).containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8);
    assertThat(targets.subList(8, 16))
        .containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6, 7, 8)
        .isNotEqualTo(targets.subList(0, 8));
    assertThat(sent(PingRequest.class)).isEmpty();
    assertThat(sent(OnlyRumors.class)).isEmpty();
  }

  @Test
  void anIndirectAckPreventsSuspicionOfTheTarget() {
    answering.clear();
    int target = nextProbe();
    pass(480);
    assertThat(sent(PingRequest.class)).isEmpty();
    pass(20);
    assertThat(sent(PingRequest.class).stream().map(Sent::to))
        .hasSize(3)
        .doesNotHaveDuplicates()
        .doesNotContain(target);
    receive(sent(PingRequest.class).getFirst().to(), new Ack(numberOfProbe(), Metadata.NONE));
    pass(600);
    assertThat(gossip.health(target)).isEqualTo(ALIVE);
  }

  @ParameterizedTest
  @CsvSource({"3, 0", "2, 1", "0, 3"})
  void aFailedProbeSuspectsTheTargetAndMissingNacksWorsenLocalHealth(int nacks, int localHealth) {
    answering.clear();
    int target = nextProbe();
    pass(500);
    for (Sent request : sent(PingRequest.class).subList(0, nacks)) {
      receive(request.to(), new Nack(numberOfProbe()));
      receive(request.to(), new Nack(numberOfProbe()));
    }
    pass(480);
    assertThat(gossip.health(target)).isEqualTo(ALIVE);
    pass(20);
    assertThat(gossip.health(target)).isEqualTo(SUSPECT);
    assertThat(gossip.stats().suspicions()).isEqualTo(1);
    assertThat(gossip.stats().localHealth()).isEqualTo(localHealth);
  }

  @Test
  void theAckOfAThirdMemberDoesNotCount() {
    answering.clear();
    int target = nextProbe();
    receive(target % 8 + 1, new Ack(numberOfProbe(), Metadata.NONE));
    pass(1_000);
    assertThat(gossip.health(target)).isEqualTo(SUSPECT);
  }

  @Test
  void aRelaySendsATimelyNackAndStillForwardsALateAck() {
    receive(1, new PingRequest(77, 2));
    long number = numberOfProbe();
    assertThat(sent.getFirst().to()).isEqualTo(2);
    pass(380);
    assertThat(sent(Nack.class)).isEmpty();
    pass(100);
    assertThat(sent(Nack.class))
        .extracting(one -> one.message().body())
        .containsExactly(new Nack(77));
    receive(2, new Ack(number, Metadata.NONE));
    assertThat(sent.getLast().to()).isEqualTo(1);
    assertThat(((Ack) sent.getLast().message().body()).number()).isEqualTo(77);
  }

  @Test
  void aRelayRejectsUnknownTargetsAndTooManyRequests() {
    receive(1, new PingRequest(0, 99));
    assertThat(sent(Nack.class)).hasSize(1);
    IntStream.range(0, 300).forEach(number -> receive(1, new PingRequest(number, 2)));
    assertThat(sent(Ping.class)).hasSize(256);
    assertThat(sent(Nack.class)).hasSize(1 + 44);
  }

  @Test
  void badLocalHealthSlowsProbesUntilTheySucceed() {
    IntStream.range(0, 20).forEach(i -> hear(1, Rumor.suspect(0, i, 1)));
    assertThat(gossip.stats().localHealth()).isEqualTo(7);
    nextProbe();
    long firstMs = nowMs;
    nextProbe();
    assertThat(nowMs - firstMs).isEqualTo(8_000);
    pass(30_000);
    assertThat(gossip.stats().localHealth()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "9, 2, 24000",
    "9, 2 2 2, 24000",
    "9, 2 3, 11400",
    "9, 2 3 4, 4000",
    "9, 2 3 4 5 6, 4000",
    "3, 2, 4000",
    "100, 2 3 4, 8000"
  })
  void independentAccusersShortenASuspicion(int members, String accusers, long lastsMs) {
    gossip = start(members, Set.of());
    answering.addAll(runs(members));
    for (String accuser : List.of(accusers.split(" ", -1))) {
      hear(2, Rumor.suspect(1, 0, Integer.parseInt(accuser)));
    }
    pass(lastsMs - 20);
    assertThat(gossip.health(1)).isEqualTo(SUSPECT);
    pass(20);
    assertThat(gossip.health(1)).isEqualTo(DEAD);
  }

  @Test
  void accusersOfAnEarlierIncarnationConfirmNothing() {
    hear(2, Rumor.suspect(1, 1, 2), Rumor.suspect(1, 0, 3), Rumor.suspect(1, 0, 4));
    pass(23_000);
    assertThat(gossip.health(1)).isEqualTo(SUSPECT);
  }

  @ParameterizedTest
  @CsvSource({
    "ALIVE, 4, SUSPECT, ALIVE",
    "ALIVE, 4, DEAD, ALIVE",
    "ALIVE, 5, SUSPECT, SUSPECT",
    "ALIVE, 5, DEAD, DEAD",
    "SUSPECT, 5, ALIVE, SUSPECT",
    "SUSPECT, 6, ALIVE, ALIVE",
    "SUSPECT, 5, DEAD, DEAD",
    "DEAD, 5, SUSPECT, DEAD",
    "DEAD, 6, SUSPECT, SUSPECT",
    "DEAD, 6, ALIVE, ALIVE"
  })
  void theHigherIncarnationWinsAndWorseHealthBreaksTies(
      Health atFive, long incarnation, Health heard, Health result) {
    hear(2, new Rumor(1, 5, atFive, 2), new Rumor(1, incarnation, heard, 2));
    assertThat(gossip.health(1)).isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource({"false, DEAD", "true, ALIVE"})
  void onlyThePlantedBugLetsAStaleAliveReviveTheDead(boolean planted, Health result) {
    gossip = start(9, planted ? Set.of(ClusterBug.STALE_ALIVE_REVIVES) : Set.of());
    hear(2, Rumor.alive(1, 3));
    hear(2, Rumor.dead(1, 3));
    hear(4, Rumor.alive(1, 3));
    assertThat(gossip.health(1)).isEqualTo(result);
  }

  @Test
  void aMemberRefutesEachAccusationOnce() {
    hear(1, Rumor.suspect(0, 0, 1), Rumor.suspect(0, 0, 2), Rumor.alive(0, 1));
    pass(200);
    assertThat(gossip.stats().refutations()).isEqualTo(1);
    assertThat(gossip.health(0)).isEqualTo(ALIVE);
    assertThat(rumorsSent()).containsOnly(Rumor.alive(0, 1));
    assertThat(sent.getLast().message().incarnation()).isEqualTo(1);
  }

  @Test
  void aRefutationDuringAProbeOutweighsItsFailure() {
    answering.clear();
    int target = nextProbe();
    hear(target % 8 + 1, Rumor.alive(target, 1));
    pass(1_000);
    assertThat(gossip.health(target)).isEqualTo(ALIVE);
  }

  @ParameterizedTest
  @CsvSource({"9, 4", "10, 8", "100, 12"})
  void aRumorIsSentALimitedNumberOfTimes(int members, int sends) {
    gossip = start(members, Set.of());
    answering.addAll(runs(members));
    hear(2, Rumor.alive(1, 1));
    pass(1_000);
    hear(3, Rumor.alive(1, 1));
    pass(5_000);
    assertThat(rumorsSent()).hasSize(sends);
  }

  @Test
  void freshRumorsGoFirstWhenAMessageIsFull() {
    gossip = start(1_000, Set.of());
    IntStream.range(1, 600).forEach(run -> hear(1, Rumor.alive(run, 1)));
    receive(1, new Ping(1, Metadata.NONE));
    assertThat(rumorsSent()).hasSizeBetween(300, 400);
    receive(1, new Ping(2, Metadata.NONE));
    assertThat(rumorsSent().stream().distinct()).hasSize(599);
  }

  @Test
  void eachMessageToASuspectNamesTheSuspicion() {
    hear(2, Rumor.suspect(1, 0, 2));
    pass(3_000);
    sent.clear();
    receive(1, new Ping(1, Metadata.NONE));
    receive(3, new Ping(1, Metadata.NONE));
    assertThat(sent.get(0).message().rumors()).containsExactly(Rumor.suspect(1, 0, 2));
    assertThat(sent.get(1).message().rumors()).isEmpty();
  }

  @Test
  void aStaleDeadRumorIsAnsweredWithItsRefutation() {
    hear(2, Rumor.alive(1, 1));
    hear(3, Rumor.dead(1, 0));
    assertThat(sent).extracting(Sent::to).containsExactly(3);
    assertThat(rumorsSent()).containsExactly(Rumor.alive(1, 1));
  }

  @Test
  void accusationsFromADeadMemberAreIgnored() {
    hear(2, Rumor.dead(1, 0));
    hear(1, Rumor.dead(3, 0));
    assertThat(gossip.health(3)).isEqualTo(ALIVE);
  }

  @Test
  void aMemberDeclaredDeadSendsItsAccusationsOnlyToTheAccused() {
    hear(2, Rumor.dead(1, 0));
    hear(3, Rumor.dead(0, 0));
    pass(1_000);
    assertThat(sent.stream().filter(one -> one.message().rumors().contains(Rumor.dead(1, 0))))
        .extracting(Sent::to)
        .containsOnly(1);
    Push push = (Push) sent(Push.class).getFirst().message().body();
    assertThat(push.pulls()).isTrue();
    assertThat(push.members()).noneMatch(known -> known.state().accuses());
    assertThat(gossip.health(1)).isEqualTo(DEAD);
  }

  @ParameterizedTest
  @CsvSource({"9, 80, 80", "81, 3, 20"})
  void deadMembersArePingedLessOftenInALargerCluster(int members, int min, int max) {
    gossip = start(members, Set.of());
    answering.addAll(runs(members));
    hear(2, Rumor.dead(1, 0));
    pass(80_000);
    assertThat(sent(Ping.class).stream().filter(one -> one.to() == 1)).hasSizeBetween(min, max);
  }

  @Test
  void aRefusedConnectionStartsOneProbeWithRelaysAtOnce() {
    answering.remove(1);
    gossip.unreachable(1, nowMs);
    gossip.unreachable(1, nowMs);
    gossip.unreachable(99, nowMs);
    assertThat(sent(PingRequest.class)).hasSize(3);
    pass(500);
    assertThat(gossip.health(1)).isEqualTo(SUSPECT);
  }

  @Test
  void aLocalPauseDoesNotTimeOutProbesOrSuspicions() {
    answering.clear();
    int target = nextProbe();
    int suspect = target % 8 + 1;
    hear(target, Rumor.suspect(suspect, 0, target));
    pass(900);
    answering.addAll(runs(9));
    nowMs += 60_000;
    pass(20);
    assertThat(gossip.stats().localHealth()).isLessThanOrEqualTo(1);
    pass(3_000);
    assertThat(gossip.health(target)).isEqualTo(ALIVE);
    assertThat(gossip.health(suspect)).isEqualTo(SUSPECT);
  }

  @Test
  void pushPullExchangesHealthAndMetadata() {
    Known known = new Known(Rumor.dead(1, 2), new Metadata(3, new byte[] {42}));
    receive(2, new Push(false, List.of(known)));
    assertThat(gossip.health(1)).isEqualTo(DEAD);
    assertThat(gossip.facts(1)).containsExactly(42);
    assertThat(sent).isEmpty();

    receive(3, new Push(true, List.of()));
    Push answer = (Push) sent.getFirst().message().body();
    assertThat(answer.pulls()).isFalse();
    assertThat(answer.members()).hasSize(9).extracting(Known::state).contains(Rumor.dead(1, 2));
  }

  @ParameterizedTest
  @CsvSource({"32, 6", "33, 3", "1000, 1"})
  void pushPullIsRarerInLargerClusters(int members, int timesInThreeMinutes) {
    gossip = start(members, Set.of());
    for (int tick = 0; tick < 900; tick++) {
      nowMs += 200;
      int seen = sent.size();
      gossip.tick(nowMs);
      for (Sent one : List.copyOf(sent.subList(seen, sent.size()))) {
        if (one.message().body() instanceof Ping ping) {
          receive(one.to(), new Ack(ping.number(), Metadata.NONE));
        }
      }
    }
    assertThat(sent(Push.class).stream().filter(one -> ((Push) one.message().body()).pulls()))
        .hasSize(timesInThreeMinutes);
  }

  @Test
  void theNewestMetadataWins() {
    receive(1, new GossipMessage(0, new Ping(1, new Metadata(2, new byte[] {2})), List.of()));
    receive(1, new GossipMessage(0, new Ack(1, new Metadata(1, new byte[] {1})), List.of()));
    assertThat(gossip.facts(1)).containsExactly(2);
    assertThat(gossip.facts(2)).isEmpty();
  }

  @Test
  void metadataIsPiggybackedAndCausesNoMessages() {
    byte[] mine = {7};
    gossip.facts(mine);
    mine[0] = 8;
    assertThat(sent).isEmpty();
    receive(1, new Ping(1, Metadata.NONE));
    assertThat(((Ack) sent.getFirst().message().body()).metadata().bytes()).containsExactly(7);
    assertThat(gossip.facts(0)).containsExactly(7);
    assertThat(gossip.stats().messagesSent()).isEqualTo(1);
    assertThat(gossip.stats().bytesSent())
        .isEqualTo(GossipCodec.encode(sent.getFirst().message()).length);
    assertThatIllegalArgumentException().isThrownBy(() -> gossip.facts(new byte[65]));
  }

  @Test
  void anUnknownMemberGetsAnAckAndChangesNothing() {
    hear(1, Rumor.alive(99, 1));
    receive(99, new GossipMessage(0, new Ping(1, Metadata.NONE), List.of(Rumor.dead(1, 0))));
    assertThat(sent(Ack.class)).extracting(Sent::to).containsExactly(99);
    assertThat(gossip.health(99)).isEqualTo(DEAD);
    assertThat(gossip.facts(99)).isEmpty();
    assertThat(gossip.health(1)).isEqualTo(ALIVE);
  }

  @Test
  void theTableAddsAndRemovesMembers() {
    hear(2, Rumor.suspect(1, 0, 2), Rumor.dead(3, 0));
    gossip.unreachable(1, nowMs);
    gossip.members(Set.of(2, 3, 20), nowMs);
    answering.add(20);
    sent.clear();
    pass(30_000);
    assertThat(List.of(gossip.health(1), gossip.health(3), gossip.health(20)))
        .containsExactly(DEAD, DEAD, ALIVE);
    assertThat(sent).extracting(Sent::to).containsOnly(2, 3, 20);
    assertThat(rumorsSent()).noneMatch(rumor -> rumor.run() == 1);
  }
}
