package dev.trimaran.raft.core.paper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.model.Role;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the rules of the Raft paper (Ongaro and Ousterhout, extended version) by section, including
 * the rules of figure 2.
 */
class RaftPaperTest {

  @Nested
  @DisplayName("5.1 basics and figure 2, all servers")
  class Terms {

    @Test
    void aNodeStartsAsFollower() {
      assertThat(TestBench.of(3).view().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void termAndVoteSurviveARestart() {
      TestBench bench = TestBench.restored(new HardState(4, new NodeId(3)));
      assertThat(bench.view().term()).isEqualTo(4);
      bench.receive(2, new Message.VoteRequest(4, false, false, 9, 9));
      assertThat(bench.view().vote()).isEqualTo(new NodeId(3));
    }

    @Test
    void aLaterTermIsAdopted() {
      TestBench bench = TestBench.of(3);
      bench.receive(2, new Message.AppendResponse(7, false, 0, 0, 0, 0));
      assertThat(bench.view().term()).isEqualTo(7);
    }

    @Test
    void aLeaderWithAnEarlierTermBecomesFollower() {
      TestBench bench = TestBench.leader(3);
      bench.receive(3, new Message.AppendResponse(9, false, 0, 0, 0, 0));
      assertThat(bench.view().role()).isEqualTo(Role.FOLLOWER);
      assertThat(bench.view().term()).isEqualTo(9);
    }

    @Test
    void aCandidateWithAnEarlierTermBecomesFollower() {
      TestBench bench = TestBench.of(3);
      bench.stand();
      bench.receive(2, new Message.VoteResponse(9, false, false));
      assertThat(bench.view().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void aRequestOfAnEarlierTermIsRefused() {
      TestBench bench = TestBench.restored(new HardState(5, null));
      List<Effect> effects = bench.append(4, 0, 0, 0, TestBench.entry(1, 4));
      assertThat(TestBench.sent(effects, Message.AppendResponse.class))
          .singleElement()
          .matches(answer -> !answer.success() && answer.term() == 5);
      assertThat(bench.view().lastIndex()).isZero();
    }
  }

  @Nested
  @DisplayName("5.2 leader election")
  class Elections {

    @Test
    void aFollowerStartsNoElectionWhileTheLeaderIsActive() {
      TestBench bench = TestBench.of(3);
      for (int i = 0; i < 50; i++) {
        bench.ticks(9);
        bench.append(1, 0, 0, 0);
      }
      assertThat(bench.view().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void aLeaderSendsHeartbeatsToAll() {
      TestBench bench = TestBench.leader(3);
      bench.ticks(1);
      List<Effect> effects = bench.tick();
      assertThat(TestBench.of(effects, Effect.Send.class))
          .extracting(Effect.Send::to)
          .contains(new NodeId(2), new NodeId(3));
    }

    @Test
    void aFollowerStartsAnElectionWithoutALeader() {
      TestBench bench = TestBench.of(3);
      bench.ticks(20);
      assertThat(bench.view().role()).isEqualTo(Role.PRE_CANDIDATE);
    }

    @Test
    void aCandidateIncrementsItsTermVotesForItselfAndRequestsVotes() {
      TestBench bench = TestBench.of(3);
      bench.stand();
      assertThat(bench.view().role()).isEqualTo(Role.CANDIDATE);
      assertThat(bench.view().term()).isEqualTo(1);
      assertThat(bench.view().vote()).isEqualTo(new NodeId(1));
      assertThat(bench.all(Effect.Send.class))
          .filteredOn(
              send -> send.message() instanceof Message.VoteRequest request && !request.pre())
          .extracting(Effect.Send::to)
          .containsExactly(new NodeId(2), new NodeId(3));
    }

    @ParameterizedTest
    @CsvSource({
      "1, '', LEADER",
      "3, '', CANDIDATE",
      "3, 'y', LEADER",
      "3, 'nn', FOLLOWER",
      "3, 'ny', LEADER",
      "5, 'y', CANDIDATE",
      "5, 'yy', LEADER",
      "5, 'nny', CANDIDATE",
      "5, 'nnn', FOLLOWER",
      "5, 'nyyn', LEADER",
    })
    void aMajorityOfVotesWins(int size, String votes, Role role) {
      TestBench bench = TestBench.of(size);
      bench.stand();
      for (int i = 0; i < votes.length(); i++) {
        boolean granted = votes.charAt(i) == 'y';
        bench.receive(i + 2, new Message.VoteResponse(1, false, granted));
      }
      assertThat(bench.view().role()).isEqualTo(role);
    }

    @Test
    void aDuplicateVoteCountsOnce() {
      TestBench bench = TestBench.of(5);
      bench.stand();
      for (int i = 0; i < 5; i++) {
        bench.receive(2, new Message.VoteResponse(1, false, true));
      }
      assertThat(bench.view().role()).isEqualTo(Role.CANDIDATE);
    }

    @ParameterizedTest
    @CsvSource({"0, 2, true", "2, 2, true", "3, 2, false"})
    void eachNodeVotesOnceInATermFirstComeFirstServed(long vote, long candidate, boolean granted) {
      @Nullable NodeId given = vote == 0 ? null : new NodeId(vote);
      TestBench bench = TestBench.restored(new HardState(1, given));
      bench.receive(candidate, new Message.VoteRequest(1, false, false, 0, 0));
      assertThat(bench.view().vote()).isEqualTo(new NodeId(granted ? candidate : vote));
    }

    @Test
    void aCandidateThatHearsTheLeaderOfItsTermFollowsIt() {
      TestBench bench = TestBench.of(3);
      bench.stand();
      bench.append(1, 0, 0, 0);
      assertThat(bench.view().role()).isEqualTo(Role.FOLLOWER);
      assertThat(bench.view().leader()).isEqualTo(new NodeId(2));
      assertThat(bench.view().vote()).as("its vote stays given").isEqualTo(new NodeId(1));
    }

    @Test
    void aCandidateIgnoresALeaderOfAnEarlierTerm() {
      TestBench bench = TestBench.restored(new HardState(3, null));
      bench.stand();
      bench.append(2, 0, 0, 0);
      assertThat(bench.view().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void aSplitVoteEndsInANewElection() {
      TestBench bench = TestBench.of(3);
      bench.stand();
      bench.ticks(20);
      bench.stand();
      assertThat(bench.view().role()).isNotEqualTo(Role.LEADER);
      bench.elect();
      assertThat(bench.view().term()).isGreaterThan(1);
    }

    @Test
    void electionTimeoutsAreDrawnFromAnInterval() {
      Set<Integer> timeouts = new HashSet<>();
      for (int seed = 1; seed <= 300; seed++) {
        TestBench bench = TestBench.seeded(seed);
        int ticks = 0;
        while (bench.view().role() == Role.FOLLOWER) {
          bench.tick();
          ticks++;
        }
        timeouts.add(ticks);
      }
      assertThat(timeouts).containsExactlyInAnyOrder(10, 11, 12, 13, 14, 15, 16, 17, 18, 19);
    }

    @Test
    void votesAndRequestsWaitForTermAndVoteToBeDurable() {
      TestBench bench = TestBench.of(3);
      List<Effect> effects = bench.receive(2, new Message.VoteRequest(1, false, false, 0, 0));
      assertThat(TestBench.sent(effects, Message.VoteResponse.class)).isEmpty();
      assertThat(TestBench.of(effects, Effect.Persist.class))
          .singleElement()
          .matches(write -> new HardState(1, new NodeId(2)).equals(write.hardState()));
      assertThat(TestBench.sent(bench.persist(), Message.VoteResponse.class))
          .singleElement()
          .matches(Message.VoteResponse::granted);
    }
  }

  @Nested
  @DisplayName("5.3 log replication")
  class Replication {

    @Test
    void aCommandIsAppendedWrittenOnceAndSentToEachFollower() {
      TestBench bench = TestBench.leader(3);
      bench.persist();
      bench.acknowledge(2, 1);
      bench.acknowledge(3, 1);
      List<Effect> effects = bench.propose(7, 8, 9);
      assertThat(TestBench.of(effects, Effect.Persist.class))
          .singleElement()
          .matches(write -> write.entries().size() == 3);
      assertThat(TestBench.sent(effects, Message.AppendRequest.class))
          .hasSize(2)
          .allMatch(request -> request.prevIndex() == 1 && request.entries().size() == 3);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, true", "3, 0, false", "3, 1, true", "5, 1, false", "5, 2, true"})
    void anEntryIsCommittedOnceAMajorityHoldsIt(int size, int followers, boolean committed) {
      TestBench bench = TestBench.leader(size);
      bench.persist();
      for (int i = 0; i < followers; i++) {
        bench.acknowledge(i + 2, 1);
      }
      assertThat(bench.view().committed()).isEqualTo(committed ? 1 : 0);
    }

    @Test
    void theLeaderCountsTowardACommitOnlyAfterItsOwnFsync() {
      TestBench bench = TestBench.leader(3);
      bench.acknowledge(2, 1);
      assertThat(bench.view().committed()).isZero();
      bench.persist();
      assertThat(bench.view().committed()).isEqualTo(1);
    }

    @Test
    void committingAnEntryAlsoCommitsEntriesOfEarlierTerms() {
      TestBench bench = TestBench.withLog(1, 1);
      bench.elect();
      bench.persist();
      List<Effect> effects = bench.acknowledge(2, 3);
      assertThat(TestBench.of(effects, Effect.Apply.class))
          .singleElement()
          .matches(apply -> apply.entries().size() == 3);
    }

    @Test
    void aFollowerAppliesCommittedEntriesInLogOrder() {
      TestBench bench = TestBench.of(3);
      bench.append(1, 0, 0, 0, TestBench.entry(1, 1), TestBench.entry(2, 1));
      bench.persist();
      List<Effect> effects = bench.append(1, 2, 1, 2);
      assertThat(TestBench.of(effects, Effect.Apply.class))
          .singleElement()
          .matches(apply -> apply.entries().getFirst().index() == 1);
    }

    @Test
    void theCommitIndexIsCappedAtTheLastNewEntry() {
      TestBench bench = TestBench.withLog(1, 1, 1);
      bench.append(1, 1, 1, 3);
      bench.persist();
      assertThat(bench.view().committed()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, true", "2, 1, true", "2, 2, false", "3, 2, true", "4, 2, false"})
    void aRequestWhosePreviousEntryIsMissingIsRefused(long prev, long prevTerm, boolean success) {
      TestBench bench = TestBench.withLog(1, 1, 2);
      List<Effect> effects = bench.append(2, prev, prevTerm, 0);
      assertThat(TestBench.sent(effects, Message.AppendResponse.class))
          .singleElement()
          .matches(answer -> answer.success() == success);
    }

    @Test
    void truncatesTheLogFromTheFirstConflictingEntry() {
      TestBench bench = TestBench.withLog(1, 1, 1);
      List<Effect> effects = bench.append(2, 1, 1, 0, TestBench.entry(2, 2));
      assertThat(bench.view().lastIndex()).isEqualTo(2);
      assertThat(bench.view().lastTerm()).isEqualTo(2);
      assertThat(TestBench.of(effects, Effect.Persist.class))
          .singleElement()
          .matches(write -> write.entries().getFirst().index() == 2);
    }

    @Test
    void anAppendPreservesMatchingEntries() {
      TestBench bench = TestBench.withLog(1, 1, 1);
      bench.append(1, 0, 0, 0, TestBench.entry(1, 1));
      assertThat(bench.view().lastIndex()).isEqualTo(3);
    }

    @Test
    void anAcknowledgementWaitsForTheDisk() {
      TestBench bench = TestBench.of(3);
      List<Effect> effects = bench.append(1, 0, 0, 0, TestBench.entry(1, 1));
      assertThat(TestBench.sent(effects, Message.AppendResponse.class)).isEmpty();
      assertThat(TestBench.sent(bench.persist(), Message.AppendResponse.class))
          .singleElement()
          .matches(answer -> answer.success() && answer.matchIndex() == 1);
    }

    @Test
    void theLeaderRetriesARejectedAppendAtAnEarlierIndex() {
      TestBench bench = TestBench.withLog(1, 1, 1);
      bench.elect();
      List<Effect> effects = bench.receive(2, new Message.AppendResponse(2, false, 3, 1, 1, 0));
      assertThat(TestBench.sent(effects, Message.AppendRequest.class))
          .singleElement()
          .matches(request -> request.prevIndex() == 1 && request.entries().size() == 3);
    }

    /** Figure 7: each follower ends with the leader's log. */
    @ParameterizedTest
    @CsvSource({
      "1 1 1 4 4 5 5 6 6",
      "1 1 1 4",
      "1 1 1 4 4 5 5 6 6 6 6",
      "1 1 1 4 4 5 5 6 6 6 7 7",
      "1 1 1 4 4 4 4",
      "1 1 1 2 2 2 3 3 3 3 3",
    })
    void repairsEveryFollowerLogOfFigureSeven(String terms) {
      long[] leaderTerms = {1, 1, 1, 4, 4, 5, 5, 6, 6, 6};
      long[] followerTerms = Arrays.stream(terms.split(" ")).mapToLong(Long::parseLong).toArray();
      TestBench follower = TestBench.withLog(followerTerms);
      long prev = 10;
      while (prev > 0) {
        long term = leaderTerms[(int) prev - 1];
        List<Effect> effects = follower.append(8, prev, term, 0);
        follower.persist();
        var answers = TestBench.sent(effects, Message.AppendResponse.class);
        boolean refused = !answers.isEmpty() && !answers.getFirst().success();
        boolean matched = !answers.isEmpty() && answers.getFirst().success();
        if (matched) {
          break;
        }
        prev = refused ? answers.getFirst().hintIndex() : prev;
      }
      var rest = new Entry[(int) (10 - prev)];
      for (int i = 0; i < rest.length; i++) {
        rest[i] = TestBench.entry(prev + 1 + i, leaderTerms[(int) prev + i]);
      }
      long prevTerm = prev == 0 ? 0 : leaderTerms[(int) prev - 1];
      follower.append(8, prev, prevTerm, 0, rest);
      follower.append(8, 10, 6, 0, TestBench.entry(11, 8));
      assertThat(follower.view().lastIndex()).isEqualTo(11);
      assertThat(follower.view().lastTerm()).isEqualTo(8);
    }
  }

  @Nested
  @DisplayName("5.4 safety")
  class Safety {

    @ParameterizedTest
    @CsvSource({"3, 2, true", "4, 1, false", "2, 2, false", "1, 3, true", "9, 2, true"})
    void aVoteNeedsALogThatIsUpToDate(long lastIndex, long lastTerm, boolean granted) {
      TestBench bench = TestBench.withLog(1, 2, 2);
      bench.receive(2, new Message.VoteRequest(5, false, false, lastIndex, lastTerm));
      assertThat(bench.view().vote()).isEqualTo(granted ? new NodeId(2) : null);
    }

    /** Figure 8: replicas of an entry of an earlier term are not counted. */
    @Test
    void onlyCurrentTermEntriesAreCommittedByCountingReplicas() {
      TestBench bench = TestBench.ofFiveWithLog(1, 2);
      bench.elect();
      bench.persist();
      bench.acknowledge(2, 2);
      bench.acknowledge(3, 2);
      assertThat(bench.view().committed()).isZero();
      bench.acknowledge(2, 3);
      bench.acknowledge(3, 3);
      assertThat(bench.view().committed()).isEqualTo(3);
    }
  }

  @Nested
  @DisplayName("5.5 crashes, 6 disruption, 8 clients")
  class Rest {

    @Test
    void aRequestReceivedTwiceChangesNothing() {
      TestBench bench = TestBench.of(3);
      bench.append(1, 0, 0, 0, TestBench.entry(1, 1));
      bench.persist();
      List<Effect> effects = bench.append(1, 0, 0, 0, TestBench.entry(1, 1));
      assertThat(TestBench.of(effects, Effect.Persist.class)).isEmpty();
      assertThat(TestBench.sent(effects, Message.AppendResponse.class))
          .singleElement()
          .matches(Message.AppendResponse::success);
    }

    @Test
    void anUnansweredRequestIsSentAgain() {
      TestBench bench = TestBench.leader(3);
      bench.ticks(4);
      assertThat(
              TestBench.sent(
                  bench.all(Effect.Send.class).stream().map(e -> (Effect) e).toList(),
                  Message.AppendRequest.class))
          .filteredOn(request -> request.prevIndex() == 0)
          .hasSizeGreaterThan(2);
    }

    @Test
    void aNodeThatHearsALeaderIgnoresRequestsForVotes() {
      TestBench bench = TestBench.of(3);
      bench.append(1, 0, 0, 0);
      bench.ticks(9);
      bench.receive(3, new Message.VoteRequest(9, false, false, 9, 9));
      assertThat(bench.view().term()).isEqualTo(1);
      bench.receive(3, new Message.VoteRequest(9, false, true, 9, 9));
      assertThat(bench.view().term()).as("unless the leader asked for it").isEqualTo(9);
    }

    @Test
    void aFollowerGrantsPreVotesAndCampaignsEarlyIfItsLeaderIsUnreachable() {
      TestBench bench = TestBench.of(3);
      bench.append(1, 0, 0, 0);
      bench.persist();
      bench.step(new Input.Unreachable(new NodeId(2)));
      List<Effect> effects = bench.receive(3, new Message.VoteRequest(2, true, false, 0, 0));
      assertThat(TestBench.sent(effects, Message.VoteResponse.class))
          .singleElement()
          .matches(Message.VoteResponse::granted);
      bench.ticks(4);
      assertThat(bench.view().role()).isEqualTo(Role.PRE_CANDIDATE);
    }

    @Test
    void aLeaderStepsDownWithoutResponsesFromAQuorum() {
      TestBench bench = TestBench.leader(3);
      bench.ticks(20);
      assertThat(bench.view().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void aNewLeaderAppendsANoOpEntry() {
      TestBench bench = TestBench.leader(3);
      assertThat(bench.all(Effect.Persist.class).getLast().entries())
          .singleElement()
          .matches(entry -> entry.kind() == EntryKind.NOOP && entry.term() == 1);
    }

    @Test
    void aReadWaitsForTheNoOpEntryAndForAQuorum() {
      TestBench bench = TestBench.leader(3);
      bench.persist();
      bench.step(new Input.ReadRequested(5));
      List<Effect> committed = bench.acknowledge(2, 1);
      assertThat(TestBench.of(committed, Effect.ReadReady.class)).isEmpty();
      long round = TestBench.sent(committed, Message.AppendRequest.class).getFirst().readContext();
      var echo = new Message.AppendResponse(1, true, 1, 0, 0, round);
      assertThat(TestBench.of(bench.receive(2, echo), Effect.ReadReady.class))
          .containsExactly(new Effect.ReadReady(5, 1));
    }

    @Test
    void aSingleNodeServesReadsDirectly() {
      TestBench bench = TestBench.leader(1);
      bench.persist();
      assertThat(bench.step(new Input.ReadRequested(5))).contains(new Effect.ReadReady(5, 1));
    }

    @Test
    void proposalsWithoutALeaderOrBeyondTheLimitAreRefused() {
      TestBench follower = TestBench.of(3);
      assertThat(TestBench.of(follower.propose(1), Effect.ProposalsRefused.class))
          .singleElement()
          .matches(refused -> refused.why() == Refusal.NO_LEADER);
      TestBench leader = TestBench.leader(3);
      var data = new byte[900];
      var large = new Proposal(1, data);
      var more = new Proposal(2, data);
      assertThat(leader.step(new Input.Proposed(List.of(large, more))))
          .contains(new Effect.ProposalsRefused(List.of(2L), Refusal.OVERLOADED, new NodeId(1)));
    }

    @Test
    void aLeadershipTransferNotifiesTheTargetRejectsProposalsAndTimesOut() {
      TestBench bench = TestBench.leader(3);
      bench.persist();
      bench.acknowledge(2, 1);
      List<Effect> effects = bench.step(new Input.TransferRequested(4, new NodeId(2)));
      assertThat(TestBench.sent(effects, Message.TimeoutNow.class)).hasSize(1);
      assertThat(TestBench.of(bench.propose(9), Effect.ProposalsRefused.class))
          .singleElement()
          .matches(refused -> refused.why() == Refusal.TRANSFERRING);
      bench.ticks(9);
      assertThat(bench.tick()).contains(new Effect.TransferEnded(4, Refusal.TRANSFER_FAILED));
    }

    @Test
    void aTransferSucceedsWhenTheTargetLeads() {
      TestBench bench = TestBench.leader(3);
      bench.persist();
      bench.acknowledge(2, 1);
      bench.step(new Input.TransferRequested(4, new NodeId(2)));
      bench.receive(2, new Message.VoteRequest(2, false, true, 1, 1));
      assertThat(bench.view().vote()).isEqualTo(new NodeId(2));
      assertThat(bench.append(2, 1, 1, 1)).contains(new Effect.TransferEnded(4, null));
    }
  }
}
