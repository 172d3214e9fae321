package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelBounds.Event;
import dev.trimaran.cache.cluster.proof.ModelPrimary.Copy;
import dev.trimaran.cache.cluster.table.Member;

/**
 * A resync replaces the contents of a copy. Between its beginning and its end the copy is a mixture
 * that nobody can use, which the model writes as an empty log.
 */
final class ResyncRules {

  private ResyncRules() {}

  /**
   * Only a node outside both sets is resynced, because a fence relies on what members have. The
   * primary numbers the resyncs of each copy, and forgets what the copy has acknowledged.
   */
  static void thePrimaryBeginsAResync(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      for (ModelNode other : steps.state.nodes()) {
        Member copy = other.member();
        boolean mayLoseAll =
            steps.has(ModelBug.RESYNC_IN_PLACE)
                ? !copy.equals(node.member())
                : !primary.isInEitherSet(copy);
        if (steps.allows(Event.RESYNCS) && mayLoseAll) {
          int number = primary.copy(copy).resync() + 1;
          ModelNode sender = node.with(primary.with(copy, new Copy(copy.run(), 0, number)));
          NetworkRules.send(
              steps,
              steps.state.with(sender).counting(Event.RESYNCS),
              new ModelFrame(
                  node.member(), copy, primary.epoch(), new ModelFrame.ResyncBegins(number)));
        }
      }
    });
  }

  static ModelNode begin(ModelSteps steps, ModelNode copy, ModelFrame.ResyncBegins frame) {
    return frame.number() > copy.resync() || steps.has(ModelBug.LATE_RESYNC_IS_TAKEN)
        ? copy.resyncBegun(frame.number())
        : copy;
  }

  /** Writes go on meanwhile, so the copy ends with the primary's contents of a later moment. */
  static void thePrimaryEndsAResync(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      for (ModelNode copy : steps.state.nodes()) {
        int number = primary.copy(copy.member()).resync();
        if (number > 0 && !copy.isWhole()) {
          var ends = new ModelFrame.ResyncEnds(number, node.log());
          ModelFrame frame = new ModelFrame(node.member(), copy.member(), primary.epoch(), ends);
          NetworkRules.send(steps, steps.state, frame);
        }
      }
    });
  }

  /** A whole copy may be a member by now, so it must not go back to older contents. */
  static ModelNode end(ModelSteps steps, ModelNode copy, ModelFrame.ResyncEnds frame) {
    boolean isAwaited = !copy.isWhole() && frame.number() == copy.resync();
    return isAwaited || steps.has(ModelBug.LATE_RESYNC_IS_TAKEN)
        ? copy.resyncEnded(frame.contents())
        : copy;
  }
}
