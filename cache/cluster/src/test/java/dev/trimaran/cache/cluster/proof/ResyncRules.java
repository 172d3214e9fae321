package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelBounds.Event;
import dev.trimaran.cache.cluster.proof.ModelPrimary.Replica;
import dev.trimaran.cache.cluster.table.Member;

/**
 * A resync replaces the contents of a replica. Until it completes, the replica is inconsistent and
 * unusable, which the model represents as an empty log.
 */
final class ResyncRules {

  private ResyncRules() {}

  /**
   * Only a node outside both sets is resynced, because a fence relies on the data of members. The
   * primary numbers the resyncs of each replica, and discards the replica's earlier
   * acknowledgments.
   */
  static void thePrimaryBeginsAResync(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      for (ModelNode other : steps.state.nodes()) {
        Member replica = other.member();
        boolean mayLoseAll =
            steps.has(ModelBug.RESYNC_IN_PLACE)
                ? !replica.equals(node.member())
                : !primary.isInEitherSet(replica);
        if (steps.allows(Event.RESYNCS) && mayLoseAll) {
          int number = primary.replica(replica).resync() + 1;
          ModelNode sender =
              node.with(primary.with(replica, new Replica(replica.run(), 0, number)));
          NetworkRules.send(
              steps,
              steps.state.with(sender).counting(Event.RESYNCS),
              new ModelFrame(
                  node.member(), replica, primary.epoch(), new ModelFrame.ResyncBegins(number)));
        }
      }
    });
  }

  static ModelNode begin(ModelSteps steps, ModelNode replica, ModelFrame.ResyncBegins frame) {
    return frame.number() > replica.resync() || steps.has(ModelBug.LATE_RESYNC_IS_TAKEN)
        ? replica.resyncBegun(frame.number())
        : replica;
  }

  /** Writes continue during a resync, so the replica receives a later state of the primary. */
  static void thePrimaryEndsAResync(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      for (ModelNode replica : steps.state.nodes()) {
        int number = primary.replica(replica.member()).resync();
        if (number > 0 && !replica.isComplete()) {
          var ends = new ModelFrame.ResyncEnds(number, node.log());
          ModelFrame frame = new ModelFrame(node.member(), replica.member(), primary.epoch(), ends);
          NetworkRules.send(steps, steps.state, frame);
        }
      }
    });
  }

  /** A complete replica may be a member by now, so it must not go back to older contents. */
  static ModelNode end(ModelSteps steps, ModelNode replica, ModelFrame.ResyncEnds frame) {
    boolean isAwaited = !replica.isComplete() && frame.number() == replica.resync();
    return isAwaited || steps.has(ModelBug.LATE_RESYNC_IS_TAKEN)
        ? replica.resyncEnded(frame.contents())
        : replica;
  }
}
