package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelBounds.Event;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Collects the steps that are possible in one state. Rules read the state here, and add steps. */
final class ModelSteps {

  /** The description is built lazily, because most steps are never printed. */
  record Step(Supplier<String> sentence, ModelState next) {}

  final ModelState state;
  final List<Step> found = new ArrayList<>();
  private final ShardModel model;

  ModelSteps(ShardModel model, ModelState state) {
    this.model = model;
    this.state = state;
  }

  boolean has(ModelBug bug) {
    return model.bug() == bug;
  }

  /** Whether the bounds allow the event to happen again. */
  boolean allows(Event event) {
    return state.counts().of(event) < model.bounds().max().of(event);
  }

  void add(Supplier<String> sentence, ModelState next) {
    found.add(new Step(sentence, next));
  }

  /** Visits each node that believes itself primary. There can be several, in different epochs. */
  void forEachPrimary(BiConsumer<ModelNode, ModelPrimary> rule) {
    for (ModelNode node : state.nodes()) {
      ModelPrimary primary = node.primary();
      if (primary != null) {
        rule.accept(node, primary);
      }
    }
  }

  /** The position that a primary knows a member to have. */
  int position(ModelNode node, ModelPrimary primary, Member member) {
    if (member.equals(node.member())) {
      return node.log().position();
    }
    if (has(ModelBug.COUNTED_BY_NODE)) {
      return primary.replicas().get(ModelNode.index(member)).position();
    }
    ModelPrimary.Replica replica = primary.replica(member);
    return replica.run() == member.run() ? replica.position() : 0;
  }

  /** The highest position that a primary knows a quorum of a set to have. */
  int onQuorum(ModelNode node, ModelPrimary primary, List<Member> set) {
    int[] positions = new int[set.size()];
    Arrays.setAll(positions, i -> position(node, primary, set.get(i)));
    Arrays.sort(positions);
    return positions[set.size() - Row.quorum(set)];
  }
}
