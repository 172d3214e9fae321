package dev.trimaran.raft.core.state;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the effects (actions for the caller to perform) of the current step, in order. A step is
 * the processing of one input.
 *
 * <p>This class also holds back messages that must not be sent until a disk write is durable. The
 * write is identified by its sequence number. A log index would be ambiguous, because the same
 * index can be written again after a truncation.
 */
public final class EffectQueue {

  /** A message that may be sent once write {@code sequence} is durable. */
  private record HeldMessage(long sequence, NodeId to, Message message) {}

  private final NodeId self;
  private final ArrayDeque<HeldMessage> held = new ArrayDeque<>();
  private final ArrayDeque<Message> toSelf = new ArrayDeque<>();
  private List<Effect> effects = new ArrayList<>();
  private long lastIssuedSequence;
  private long durable;

  EffectQueue(NodeId self) {
    this.self = self;
  }

  public void emit(Effect effect) {
    effects.add(effect);
  }

  /**
   * Sends a message without waiting for the disk. A message to this node itself is delivered within
   * the same step.
   */
  public void send(NodeId to, Message message) {
    if (to.equals(self)) {
      toSelf.addLast(message);
    } else {
      effects.add(new Effect.Send(to, message));
    }
  }

  /** Sends a message once the write with the given sequence number is durable. */
  void sendAfter(long sequence, NodeId to, Message message) {
    if (sequence <= durable) {
      send(to, message);
    } else {
      held.addLast(new HeldMessage(sequence, to, message));
    }
  }

  /** Returns the sequence number of the latest write. */
  long lastIssuedSequence() {
    return lastIssuedSequence;
  }

  long issueNext() {
    return ++lastIssuedSequence;
  }

  /**
   * Records that all writes up to {@code sequence} are durable and sends the messages that were
   * waiting for them. Messages from a term before {@code term} are dropped.
   */
  void onPersisted(long sequence, long term) {
    Checks.that(
        sequence <= lastIssuedSequence,
        "a durable write must have been issued",
        sequence,
        lastIssuedSequence);
    durable = Math.max(durable, sequence);
    while (!held.isEmpty() && held.getFirst().sequence() <= durable) {
      HeldMessage next = held.removeFirst();
      if (next.message().term() >= term) {
        send(next.to(), next.message());
      }
    }
  }

  public @Nullable Message nextToSelf() {
    return toSelf.pollFirst();
  }

  /** Removes and returns the effects of this step. */
  List<Effect> take() {
    if (effects.isEmpty()) {
      return List.of();
    }
    List<Effect> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }
}
