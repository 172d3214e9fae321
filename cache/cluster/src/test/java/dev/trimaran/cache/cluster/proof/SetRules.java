package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelBounds.Event;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The set of in-sync replicas changes in three steps: the primary proposes a set, the table accepts
 * it, and the primary reads the new row.
 */
final class SetRules {

  private SetRules() {}

  /** One change may drop several members. */
  static void thePrimaryAsksToDrop(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      if (mayAsk(steps, primary)) {
        for (List<Member> set : subsets(primary.row().inSync())) {
          if (set.contains(node.member()) && set.size() < primary.row().inSync().size()) {
            ask(steps, node, primary, set);
          }
        }
      }
    });
  }

  /** A node that has acknowledged the barrier is complete, and follows this epoch. */
  static void thePrimaryAsksToAdd(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      List<Member> set = primary.row().inSync();
      for (ModelNode other : steps.state.nodes()) {
        Member added = other.member();
        if (mayAsk(steps, primary)
            && set.stream().noneMatch(member -> member.node().equals(added.node()))
            && steps.position(node, primary, added) >= primary.barrier()) {
          ask(steps, node, primary, sortedWith(set, added));
        }
      }
    });
  }

  private static boolean mayAsk(ModelSteps steps, ModelPrimary primary) {
    return steps.allows(Event.CHANGES) && !primary.isAsking();
  }

  /**
   * The next failover may fence the new set, so a quorum of it must have every acknowledged write.
   * The barrier covers the writes that earlier primaries have acknowledged.
   */
  private static void ask(
      ModelSteps steps, ModelNode node, ModelPrimary primary, List<Member> set) {
    int needed = Math.max(primary.acknowledged(), primary.barrier());
    if (steps.onQuorum(node, primary, set) >= needed
        || steps.has(ModelBug.CHANGE_ASKED_TOO_EARLY)) {
      steps.add(
          () -> node + " asks for the set " + set,
          steps
              .state
              .with(node.with(primary.askingFor(set)))
              .proposing(primary.row().withSet(set))
              .counting(Event.CHANGES));
    }
  }

  /** The table accepts only one of the proposals that are based on the same row. */
  static void theTableAccepts(ModelSteps steps) {
    for (Row row : steps.state.table().proposals()) {
      steps.add(
          () ->
              "the table accepts epoch "
                  + row.epoch()
                  + ", "
                  + row.primary()
                  + " of "
                  + row.inSync(),
          steps.state.withRow(row));
    }
  }

  /** Any time may pass before a primary reads the table. Replicas need not read it at all. */
  static void thePrimaryReadsTheTable(ModelSteps steps) {
    Row row = steps.state.row();
    steps.forEachPrimary((node, primary) -> {
      if (row.epoch() > primary.epoch()) {
        steps.add(() -> node + " learns that its epoch is over", steps.state.with(node.deposed()));
      } else if (row.version() > primary.row().version()) {
        steps.add(
            () -> node + " learns that the set is " + row.inSync(),
            steps.state.with(node.with(primary.learn(row))));
      }
    });
  }

  /** Sets are sorted, so that equal sets make equal states. */
  static List<Member> sortedWith(List<Member> set, Member member) {
    return ModelValues.plus(set, member).stream()
        .sorted(Comparator.comparing(Member::node).thenComparingInt(Member::run))
        .toList();
  }

  private static List<List<Member>> subsets(List<Member> set) {
    List<List<Member>> subsets = new ArrayList<>();
    subsets.add(List.of());
    for (Member member : set) {
      for (List<Member> subset : List.copyOf(subsets)) {
        subsets.add(ModelValues.plus(subset, member));
      }
    }
    return subsets;
  }
}
