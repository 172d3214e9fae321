package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelBounds.Event;
import dev.trimaran.cache.cluster.proof.ModelLog.Effect;
import dev.trimaran.cache.cluster.proof.ModelPrimary.Replica;
import dev.trimaran.cache.cluster.proof.ModelState.Reply;
import dev.trimaran.cache.cluster.proof.ModelState.Seen;
import dev.trimaran.cache.cluster.table.Version;
import java.util.List;

/** The write path: the primary executes a write, replicas apply it, and the primary replies. */
final class WritingRules {

  private WritingRules() {}

  static void thePrimaryExecutesAWrite(ModelSteps steps) {
    ModelState state = steps.state;
    steps.forEachPrimary((node, primary) -> {
      if (steps.allows(Event.WRITES) && !primary.handsOver()) {
        Effect effect = new Effect(primary.epoch(), state.counts().of(Event.WRITES) + 1);
        steps.add(
            () -> node + " executes " + effect,
            state.with(node.with(node.log().plus(effect))).counting(Event.WRITES));
      }
    });
  }

  /**
   * Effects are sent one at a time, also to nodes outside the set of in-sync replicas so they can
   * catch up.
   */
  static void thePrimarySendsAnEffect(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      for (ModelNode replica : steps.state.nodes()) {
        int has = replica.log().position();
        if (has < node.log().position()) {
          var next = new ModelFrame.Next(node.log().versionAt(has), node.log().at(has + 1));
          ModelFrame frame = new ModelFrame(node.member(), replica.member(), primary.epoch(), next);
          NetworkRules.send(steps, steps.state, frame);
        }
      }
    });
  }

  /** A replica whose last effect is unknown to the primary cannot resume and needs a resync. */
  static ModelNode applyEffect(ModelNode replica, ModelFrame.Next next) {
    return replica.isComplete() && replica.log().version() == next.after()
        ? replica.with(replica.log().plus(next.effect()))
        : replica;
  }

  /** A replica acknowledges only in the epoch that it has promised. */
  static void aReplicaSendsAnAck(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      for (ModelNode replica : steps.state.nodes()) {
        boolean follows = replica.promised() == primary.epoch() && replica.primary() == null;
        if (follows && replica.isComplete()) {
          var ack = new ModelFrame.Ack(replica.log().version(), replica.resync());
          ModelFrame frame = new ModelFrame(replica.member(), node.member(), primary.epoch(), ack);
          NetworkRules.send(steps, steps.state, frame);
        }
      }
    });
  }

  /**
   * An ack counts for the incarnation that sent it. It must name the latest resync that the primary
   * has begun there: otherwise that resync may still arrive, and erase the acknowledged data.
   */
  static ModelNode countAck(ModelNode node, ModelFrame frame, ModelFrame.Ack ack) {
    ModelPrimary primary = node.primary();
    if (primary == null || primary.epoch() != frame.epoch() || !node.log().knows(ack.version())) {
      return node;
    }
    Replica known = primary.replica(frame.from());
    int position = (int) Version.position(ack.version());
    boolean isCurrent = known.run() == frame.from().run() && known.resync() == ack.resync();
    return isCurrent && position > known.position()
        ? node.with(primary.with(frame.from(), new Replica(known.run(), position, known.resync())))
        : node;
  }

  /**
   * While a change is pending, the table may hold either set, so a write needs a quorum of both.
   *
   * <p>An effect of an earlier epoch is not safe on a quorum alone: a member that lacks it may have
   * the barrier of an epoch in between, and count as more advanced. This epoch's barrier on a
   * quorum outranks that member.
   */
  static void thePrimaryAcknowledges(ModelSteps steps) {
    steps.forEachPrimary((node, primary) -> {
      int inOldSet = steps.onQuorum(node, primary, primary.row().inSync());
      int position =
          steps.has(ModelBug.WRITES_COUNT_THE_OLD_SET)
              ? inOldSet
              : Math.min(inOldSet, steps.onQuorum(node, primary, primary.asked()));
      boolean isPastBarrier =
          position >= primary.barrier() || steps.has(ModelBug.NO_WAIT_FOR_THE_BARRIER);
      if (position > primary.acknowledged() && isPastBarrier && !primary.handsOver()) {
        steps.add(
            () -> node + " acknowledges all up to " + node.log().at(position),
            replied(steps.state, node, position)
                .with(node.with(primary.acknowledgedUpTo(position))));
      }
    });
  }

  /**
   * No client waits on a new primary for older writes, but those writes become visible to reads.
   */
  private static ModelState replied(ModelState state, ModelNode node, int position) {
    List<Reply> replies = state.seen().replies();
    for (Effect effect : node.log().effects().subList(0, position)) {
      if (!effect.isBarrier() && replies.stream().noneMatch(r -> r.write() == effect.write())) {
        replies =
            ModelValues.plus(replies, new Reply(effect.write(), node.promised(), node.member()));
      }
    }
    return state.with(new Seen(replies, state.seen().hasStaleRead()));
  }
}
