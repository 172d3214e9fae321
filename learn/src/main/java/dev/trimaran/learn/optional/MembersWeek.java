package dev.trimaran.learn.optional;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.adapter.Parts;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.parts.Members;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Optional exercise 16: membership changes with joint consensus. */
final class MembersWeek {

  private static final String SOURCE = "docs/learn/week-16.md; Raft paper, section 6, figure 11.";

  private static final Rule QUORUM =
      new Rule(
          "Overlapping Quorums",
          "A quorum has a majority of the voters, and during a change also of the outgoing voters.",
          "Could the nodes outside this set form a quorum too?",
          "In isQuorum(), count only the members of each set of voters, and require more than half.",
          SOURCE);

  private static final Rule LATEST =
      new Rule(
          "Latest Configuration",
          "A node uses the latest configuration in its log, whether or not it is committed.",
          "Which configuration applies after the latest ones have been truncated?",
          "Keep every configuration with its index. onTruncated() removes the given index too.",
          SOURCE);

  private static final Rule JOINT =
      new Rule(
          "Joint Consensus",
          "The voters change in two steps, and each step waits until the previous one is committed.",
          "Which configurations can be in use on different nodes at the same time?",
          "Look at begin() and finish().",
          SOURCE);

  private static final Rule LEAD =
      new Rule(
          "Only Voters Lead",
          "A voter may lead. A removed voter may lead until its removal is committed.",
          "Which node can finish the change if only the removed leader has the final entry?",
          "In mayLead(), consider the previous configuration while the latest one is uncommitted.",
          SOURCE);

  private static final Rule PROGRESS =
      new Rule(
          "Changes Complete",
          "Without faults, the cluster finishes a change, has a leader and serves its clients.",
          "Which nodes may lead, and which quorum does each node wait for?",
          "Compare the configurations in the message with your finish(), mayLead() and isQuorum().",
          SOURCE);

  private static final Configuration OLD = configuration("123", "", "45");
  private static final Configuration BOTH = configuration("345", "123", "2");
  private static final Configuration NEW = configuration("345", "", "2");

  /** The learner's class, with a log of the calls. */
  private record Probe(Members members, Story story) {
    static Probe of(Attempt attempt, Configuration initial) {
      attempt.story().clear();
      attempt.story().add("initially: %s", NodeCluster.describe(initial));
      return new Probe(
          attempt.factory(Members.class, Configuration.class).apply(initial), attempt.story());
    }

    void append(long index, Configuration configuration) {
      story.add("entry %d is appended: %s", index, NodeCluster.describe(configuration));
      members.onAppended(index, configuration);
      expectCurrent("current() is not the configuration that was just appended.", configuration);
    }

    void truncate(long index, Configuration expected) {
      story.add("the log is truncated from index %d", index);
      members.onTruncated(index);
      expectCurrent("You do not use the latest configuration that is left in the log.", expected);
    }

    void expectCurrent(String mistake, Configuration expected) {
      LATEST
          .when(mistake, LATEST.question(), LATEST.place())
          .expect(
              "current()",
              text(Optional.of(expected)),
              text(Optional.ofNullable(members.current())));
    }

    /** Checks every subset of the nodes n1 to n6. */
    void expectQuorums(Configuration configuration) {
      for (int bits = 0; bits < 64; bits++) {
        Set<NodeId> nodes = NodeCluster.ids(subset(bits));
        boolean ofVoters = isMajority(nodes, configuration.voters());
        boolean ofOutgoing = !configuration.joint() || isMajority(nodes, configuration.outgoing());
        String mistake = "You reject a set that has every majority that it needs.";
        String question = "Which majorities does this configuration need, and is it joint?";
        if (!ofVoters || !ofOutgoing) {
          question = QUORUM.question();
          mistake =
              "You accept a set without a majority of the "
                  + (ofVoters ? "outgoing voters." : "voters.");
        }
        QUORUM
            .when(mistake, question, QUORUM.place())
            .expect(
                "isQuorum(" + NodeCluster.names(nodes) + ")",
                ofVoters && ofOutgoing,
                members.isQuorum(nodes));
      }
    }

    void expectBegin(
        String mistake, Configuration target, long commit, @Nullable Configuration first) {
      String call = "begin(" + NodeCluster.describe(target) + ") at commit index " + commit;
      expectEntry(mistake, call, first, () -> members.begin(target, commit));
    }

    void expectFinish(String mistake, long commit, @Nullable Configuration last) {
      expectEntry(
          mistake, "finish() at commit index " + commit, last, () -> members.finish(commit));
    }

    private void expectEntry(
        String mistake,
        String name,
        @Nullable Configuration expected,
        Supplier<Optional<Configuration>> call) {
      Configuration before = members.current();
      String actual = text(call.get());
      story.add("%s returns %s", name, actual);
      JOINT
          .when(mistake, JOINT.question(), JOINT.place())
          .expect("the entry to append", text(Optional.ofNullable(expected)), actual);
      expectCurrent("current() changed although no entry was appended.", before);
    }

    void expectLeaders(String mistake, long commit, String expected) {
      Set<NodeId> allowed = digits("123456");
      allowed.removeIf(node -> !members.mayLead(node, commit));
      LEAD.when(mistake, LEAD.question(), LEAD.place())
          .expect(
              "nodes that may lead at commit index " + commit,
              NodeCluster.names(digits(expected)),
              NodeCluster.names(allowed));
    }

    private static String text(Optional<Configuration> configuration) {
      return configuration.map(NodeCluster::describe).orElse("nothing");
    }
  }

  private MembersWeek() {}

  static Week week() {
    return new Week(
        16,
        "Membership changes",
        "MyMembers",
        3,
        List.of(
            Step.example("latest", "uses the latest configuration", MembersWeek::latest),
            Step.example("quorum", "needs both majorities in a change", MembersWeek::quorum),
            Step.example("two-steps", "changes voters in two steps", MembersWeek::twoSteps),
            Step.example("may-lead", "lets a removed leader finish", MembersWeek::mayLead),
            Step.story("replace", "the leader is replaced by learners", MembersWeek::replace),
            Step.story("split", "a partition cannot split a change", MembersWeek::split),
            Step.seeds("member-faults", "members change under faults", MembersWeek::faults)));
  }

  private static Set<NodeId> digits(String digits) {
    return NodeCluster.ids(digits.chars().map(digit -> digit - '0').toArray());
  }

  private static Configuration configuration(String voters, String outgoing, String learners) {
    return new Configuration(digits(voters), digits(outgoing), digits(learners));
  }

  private static int[] subset(int bits) {
    return IntStream.rangeClosed(1, 6).filter(node -> (bits >> (node - 1) & 1) == 1).toArray();
  }

  private static boolean isMajority(Set<NodeId> nodes, Set<NodeId> voters) {
    return voters.stream().filter(nodes::contains).count() > voters.size() / 2;
  }

  private static void latest(Attempt attempt) {
    Probe probe = Probe.of(attempt, OLD);
    probe.expectCurrent("You do not start with the initial configuration.", OLD);
    probe.append(5, BOTH);
    probe.append(8, NEW);
    probe.truncate(9, NEW);
    probe.truncate(8, BOTH);
    probe.append(9, NEW);
    probe.truncate(1, OLD);
  }

  private static void quorum(Attempt attempt) {
    for (Configuration each :
        List.of(OLD, configuration("1234", "", "5"), configuration("1", "", "2"))) {
      Probe.of(attempt, each).expectQuorums(each);
    }
    for (Configuration joint : List.of(BOTH, configuration("56", "1234", ""))) {
      Probe probe = Probe.of(attempt, Configuration.of(joint.outgoing()));
      probe.append(5, joint);
      probe.expectQuorums(joint);
    }
  }

  private static void twoSteps(Attempt attempt) {
    String overlap = "begin() did not return an empty value while another change is in progress.";
    String idle = "finish() did not return an empty value outside joint consensus.";
    Probe probe = Probe.of(attempt, OLD);
    probe.expectFinish(idle, 0, null);
    probe.expectBegin(
        "The first entry is not the target with the current voters as its outgoing voters.",
        NEW,
        0,
        BOTH);
    probe.append(5, BOTH);
    probe.expectFinish(
        "finish() did not return an empty value before the joint entry is committed.", 4, null);
    probe.expectBegin(overlap, OLD, 4, null);
    probe.expectBegin(overlap, OLD, 5, null);
    probe.expectFinish("The joint entry is committed, but you do not append the target.", 5, NEW);
    probe.append(8, NEW);
    probe.expectBegin(overlap, OLD, 7, null);
    probe.expectFinish(idle, 8, null);
    Configuration moreLearners = configuration("345", "", "26");
    probe.expectBegin(
        "A change of learners alone needs one entry, which is the target.",
        moreLearners,
        8,
        moreLearners);
    probe.expectBegin(
        "The next change does not start with the target and the current voters as its outgoing voters.",
        OLD,
        9,
        configuration("123", "345", "45"));
  }

  private static void mayLead(Attempt attempt) {
    Probe probe = Probe.of(attempt, OLD);
    probe.expectLeaders("You do not allow exactly the voters to lead.", 0, "123");
    probe.append(5, BOTH);
    for (long commit : new long[] {4, 5}) {
      probe.expectLeaders("In joint consensus, both old and new voters may lead.", commit, "12345");
    }
    probe.append(8, NEW);
    probe.expectLeaders(
        "Until a removal is committed, exactly the old and the new voters may lead.", 7, "12345");
    probe.expectLeaders(
        "Once a removal is committed, exactly the remaining voters may lead.", 8, "345");
    probe.append(9, configuration("345", "", "12"));
    probe.expectLeaders("Only the voters of the last two configurations count.", 8, "345");
  }

  private static NodeCluster cluster(Attempt attempt, long seed, Story story) {
    Function<Configuration, Members> factory = attempt.factory(Members.class, Configuration.class);
    ConsensusFactory consensus =
        OptionalWeeks.onLearnersRaft(factory.apply(OLD), Parts.BUILT_IN.withMembers(factory));
    var rules = new NodeCluster.Rules(QUORUM, PROGRESS);
    return new NodeCluster(5, seed, story, rules, consensus, () -> new Counter(null));
  }

  /** Makes the leader and the next two nodes the voters, and returns the leader. */
  private static int shrink(NodeCluster cluster) {
    int leader = cluster.awaitLeader(0);
    cluster.run(100);
    change(cluster, leader, leader, cluster.after(leader, 1), cluster.after(leader, 2));
    return leader;
  }

  private static void change(NodeCluster cluster, int leader, int... voters) {
    CompletableFuture<Void> change = cluster.changeVoters(leader, voters);
    cluster.await(
        "the change to complete", () -> change.isDone() && !change.isCompletedExceptionally());
    cluster.run(100);
  }

  private static void replace(Attempt attempt) {
    NodeCluster cluster = cluster(attempt, 1, attempt.story());
    int old = shrink(cluster);
    cluster.increment(old, 1);
    change(cluster, old, cluster.after(old, 3), cluster.after(old, 4));
    int next = cluster.awaitLeader(old);
    IntStream.range(0, 3).forEach(steps -> cluster.crash(cluster.after(old, steps)));
    cluster.increment(next, 20);
    cluster.recover();
    for (int node = 1; node <= cluster.size(); node++) {
      LATEST.expect(
          "the voters on n" + node,
          NodeCluster.names(cluster.view(next).configuration().voters()),
          NodeCluster.names(cluster.view(node).configuration().voters()));
    }
  }

  private static void split(Attempt attempt) {
    NodeCluster cluster = cluster(attempt, 1, attempt.story());
    int old = shrink(cluster);
    int[] side = {old, cluster.after(old, 3), cluster.after(old, 4)};
    cluster.partition(side);
    var _ = cluster.changeVoters(old, side);
    var _ = cluster.increment(old);
    cluster.increment(cluster.awaitLeader(old), 1);
    cluster.recover();
  }

  private static void faults(Attempt attempt) {
    RandomRuns.run(
        attempt,
        (seed, story) -> cluster(attempt, seed, story),
        cluster ->
            (node, dice) -> {
              if (dice % 3 == 0 && cluster.leader() != 0) {
                var _ = cluster.changeVoters(cluster.leader(), subset(1 + dice / 3 % 31));
              } else {
                RandomRuns.readsAndWrites(cluster).request(node, dice);
              }
            });
  }
}
