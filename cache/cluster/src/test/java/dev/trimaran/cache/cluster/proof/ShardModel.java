package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelSteps.Step;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The first state and all rules, within some bounds and with at most one bug. */
record ShardModel(ModelBounds bounds, ModelBug bug) {

  /** The rules, each with how often a random run tries it. */
  enum Rule {
    EXECUTE(8, WritingRules::thePrimaryExecutesAWrite),
    SEND_EFFECT(60, WritingRules::thePrimarySendsAnEffect),
    SEND_ACK(60, WritingRules::aReplicaSendsAnAck),
    ACKNOWLEDGE(40, WritingRules::thePrimaryAcknowledges),
    FENCE(3, FailoverRules::theControllerFencesAMember),
    NAME(8, FailoverRules::theControllerNamesAPrimary),
    BEGIN_EPOCH(12, FailoverRules::theNamedMemberBegins),
    HAND_OVER(2, FailoverRules::thePrimaryAsksToHandOver),
    RENEW(1, FailoverRules::thePrimaryAsksToRenew),
    DROP(4, SetRules::thePrimaryAsksToDrop),
    ADD(20, SetRules::thePrimaryAsksToAdd),
    ACCEPT(10, SetRules::theTableAccepts),
    READ_TABLE(5, SetRules::thePrimaryReadsTheTable),
    BEGIN_RESYNC(2, ResyncRules::thePrimaryBeginsAResync),
    END_RESYNC(12, ResyncRules::thePrimaryEndsAResync),
    BEGIN_READ(5, ReadingRules::aReadBegins),
    ANSWER_ROUND(10, ReadingRules::aMemberAnswersTheRound),
    ANSWER_READ(10, ReadingRules::theReadIsAnswered),
    ARRIVE(15, NetworkRules::aDelayedFrameArrives),
    RESTART(1, NetworkRules::aProcessRestarts);

    final int weight;

    @SuppressWarnings("ImmutableEnumChecker") // Each is a reference to a static method.
    private final Consumer<ModelSteps> addSteps;

    Rule(int weight, Consumer<ModelSteps> addSteps) {
      this.weight = weight;
      this.addSteps = addSteps;
    }
  }

  static final List<Rule> RULES = List.of(Rule.values());

  /** Initially, A is primary of epoch 1 and knows that every in-sync replica has its barrier. */
  ModelState first() {
    List<Member> set =
        IntStream.range(0, bounds.members()).mapToObj(i -> ModelNode.member(i, 1)).toList();
    Row row = new Row(1, 1, set.getFirst(), set);
    ModelLog log = ModelLog.EMPTY.plus(ModelLog.Effect.barrier(1));
    ModelPrimary primary = ModelPrimary.begin(row, 1, bounds.nodes()).acknowledgedUpTo(1);
    for (Member replica : set.subList(1, set.size())) {
      primary = primary.with(replica, new ModelPrimary.Replica(1, 1, 0));
    }
    List<ModelNode> nodes = new ArrayList<>();
    for (int i = 0; i < bounds.nodes(); i++) {
      ModelNode node = ModelNode.started(ModelNode.member(i, 1));
      nodes.add(i < set.size() ? node.promise(1).with(log) : node);
    }
    nodes.set(0, nodes.getFirst().with(primary));
    ModelState.Table table = new ModelState.Table(row, List.of(), List.of());
    ModelState.Seen seen = new ModelState.Seen(List.of(), false);
    return new ModelState(table, List.copyOf(nodes), List.of(), seen, ModelBounds.Counts.ZERO)
        .withRow(row);
  }

  /** The steps that some rules allow in a state. */
  List<Step> steps(ModelState state, List<Rule> rules) {
    ModelSteps steps = new ModelSteps(this, state);
    rules.forEach(rule -> rule.addSteps.accept(steps));
    return steps.found;
  }

  /** The state after a trace, whose sentences must each name a possible step. */
  ModelState after(List<String> trace) {
    return tryAfter(trace).orElseThrow(() -> new AssertionError("an impossible trace: " + trace));
  }

  /** The state after a trace; empty if one of its steps is not possible. */
  Optional<ModelState> tryAfter(List<String> trace) {
    Optional<ModelState> state = Optional.of(first());
    for (String sentence : trace) {
      state =
          state.stream()
              .flatMap(before -> steps(before, RULES).stream())
              .filter(step -> step.sentence().get().equals(sentence))
              .findFirst()
              .map(Step::next);
    }
    return state;
  }
}
