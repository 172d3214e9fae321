package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelBounds.Event;
import dev.trimaran.cache.cluster.proof.ModelState.Table;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.Version;
import java.util.List;

/** A new epoch starts with a failover, a handover, or a renewal by the current primary. */
final class FailoverRules {

  private FailoverRules() {}

  /** A member promises to reject further frames of the old epoch, and reports its last version. */
  static void theControllerFencesAMember(ModelSteps steps) {
    ModelState state = steps.state;
    Row row = state.row();
    for (Member member : row.inSync()) {
      if (steps.allows(Event.FAILOVERS)
          && state.isRunning(member)
          && reported(state, member) == Table.SILENT) {
        ModelNode node = state.node(member);
        long version = node.log().version();
        List<Long> fenced =
            ModelValues.with(state.table().fenced(), ModelNode.index(member), version);
        steps.add(
            () -> member + " is fenced at " + Version.text(version),
            state
                .with(new Table(row, state.table().proposals(), fenced))
                .with(
                    steps.has(ModelBug.FENCED_MEMBER_ACKNOWLEDGES)
                        ? node
                        : node.promise(row.epoch() + 1)));
      }
    }
  }

  /**
   * Every quorum contains a fenced member. The old primary therefore cannot acknowledge a write
   * that no fenced member has, and the most advanced fenced member has every acknowledged write.
   */
  static void theControllerNamesAPrimary(ModelSteps steps) {
    ModelState state = steps.state;
    Row row = state.row();
    List<Member> fenced =
        row.inSync().stream().filter(member -> reported(state, member) != Table.SILENT).toList();
    if (fenced.size() < (steps.has(ModelBug.TOO_FEW_FENCED) ? 1 : row.toFence())) {
      return;
    }
    long best = fenced.stream().mapToLong(member -> reported(state, member)).max().orElseThrow();
    for (Member member : fenced) {
      boolean isAdvanced =
          reported(state, member) == best || steps.has(ModelBug.ANY_MEMBER_TAKES_OVER);
      boolean isComplete = reported(state, member) > 0;
      if (isAdvanced && isComplete) {
        steps.add(
            () -> "the controller names " + member + " for epoch " + (row.epoch() + 1),
            state.withRow(row.withPrimary(member)).counting(Event.FAILOVERS));
      }
    }
  }

  private static long reported(ModelState state, Member member) {
    return state.table().fenced().get(ModelNode.index(member));
  }

  /** The appointed member writes its barrier, unless the next failover has already fenced it. */
  static void theNamedMemberBegins(ModelSteps steps) {
    ModelState state = steps.state;
    Row row = state.row();
    ModelNode node = state.node(row.primary()).promise(row.epoch());
    if (state.isRunning(row.primary())
        && node.promised() == row.epoch()
        && node.primary() == null) {
      ModelLog log = node.log().plus(ModelLog.Effect.barrier(row.epoch()));
      ModelPrimary primary = ModelPrimary.begin(row, log.position(), state.nodes().size());
      steps.add(
          () -> node + " begins epoch " + row.epoch() + " with a barrier",
          state.with(node.with(log).with(primary)));
    }
  }

  /**
   * A handover needs no fence, because the primary fences itself: once it has proposed the
   * handover, it executes and acknowledges nothing in this epoch.
   */
  static void thePrimaryAsksToHandOver(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      for (Member successor : primary.row().inSync()) {
        if (steps.allows(Event.HANDOVERS)
            && !primary.isAsking()
            && !successor.equals(node.member())
            && steps.position(node, primary, successor) == node.log().position()) {
          steps.add(
              () -> node + " asks to hand over to " + successor,
              steps
                  .state
                  .with(node.with(primary.handingOver(true)))
                  .proposing(primary.row().withPrimary(successor))
                  .counting(Event.HANDOVERS));
        }
      }
      if (primary.handsOver() && steps.has(ModelBug.HANDOVER_TIMES_OUT)) {
        steps.add(
            () -> node + " has waited long enough, and goes on",
            steps.state.with(node.with(primary.handingOver(false))));
      }
    });
  }

  /**
   * Renewal recovers from an abandoned failover or handover. It needs no fence, because the primary
   * that the row names has every acknowledged write.
   */
  static void thePrimaryAsksToRenew(ModelSteps steps) {
    ModelState state = steps.state;
    Member primary = state.row().primary();
    if (steps.allows(Event.RENEWALS) && state.isRunning(primary)) {
      steps.add(
          () -> primary + " asks for the next epoch for itself",
          state.proposing(state.row().withPrimary(primary)).counting(Event.RENEWALS));
    }
  }
}
