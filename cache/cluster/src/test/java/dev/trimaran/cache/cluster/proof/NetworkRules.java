package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.proof.ModelBounds.Event;
import dev.trimaran.cache.cluster.table.Member;

/**
 * Frames arrive immediately, late or never, and processes restart. Senders may retransmit, so
 * frames can also be duplicated.
 */
final class NetworkRules {

  private NetworkRules() {}

  /** Adds the steps of sending a frame, unless its receiver would ignore it now. */
  static void send(ModelSteps steps, ModelState state, ModelFrame frame) {
    ModelNode receiver = receive(steps, state, frame);
    if (receiver.equals(state.node(frame.to()))) {
      return;
    }
    steps.add(() -> frame.to() + " gets " + frame + " from " + frame.from(), state.with(receiver));
    if (steps.allows(Event.DELAYS) && !state.delayed().contains(frame)) {
      steps.add(
          () -> frame.from() + " sends " + frame + " to " + frame.to() + ", and it is delayed",
          state.withDelayed(ModelValues.plus(state.delayed(), frame)).counting(Event.DELAYS));
    }
  }

  static void aDelayedFrameArrives(ModelSteps steps) {
    ModelState state = steps.state;
    for (ModelFrame frame : state.delayed()) {
      steps.add(
          () -> "at last " + frame + " from " + frame.from() + " reaches " + frame.to(),
          state
              .with(receive(steps, state, frame))
              .withDelayed(ModelValues.minus(state.delayed(), frame)));
    }
  }

  /** Returns the receiver's next state. Frames for an earlier incarnation or epoch are ignored. */
  private static ModelNode receive(ModelSteps steps, ModelState state, ModelFrame frame) {
    ModelNode node = state.node(frame.to());
    if (!state.isRunning(frame.to()) || frame.epoch() < node.promised()) {
      return node;
    }
    ModelNode promised = node.promise(frame.epoch());
    return switch (frame.body()) {
      case ModelFrame.Next next -> WritingRules.applyEffect(promised, next);
      case ModelFrame.Ack ack -> WritingRules.countAck(node, frame, ack);
      case ModelFrame.ResyncBegins begins -> ResyncRules.begin(steps, promised, begins);
      case ModelFrame.ResyncEnds ends -> ResyncRules.end(steps, promised, ends);
    };
  }

  /**
   * A process loses its memory, its promises included, and starts with a new incarnation number.
   * The old incarnation stays in the set of in-sync replicas, but never responds. Enough members
   * remain to be fenced.
   */
  static void aProcessRestarts(ModelSteps steps) {
    ModelState state = steps.state;
    if (!steps.allows(Event.RESTARTS)) {
      return;
    }
    for (ModelNode node : state.nodes()) {
      Member again = new Member(node.member().node(), node.member().run() + 1);
      ModelState next = state.with(ModelNode.started(again)).counting(Event.RESTARTS);
      if (next.row().inSync().stream().filter(next::isRunning).count() >= next.row().toFence()) {
        steps.add(() -> node + " dies, and starts empty as " + again, next);
      }
    }
  }
}
