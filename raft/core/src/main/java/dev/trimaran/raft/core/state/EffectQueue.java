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
 * The effects of a step, in order, and the messages that wait until a write is durable. They wait
 * for the number of the write, never for an index: an index can be written twice (ABA).
 */
public final class EffectQueue {

  /** A message that may leave once the write {@code sequence} is durable. */
  private record Held(long sequence, NodeId to, Message message) {}

  private final NodeId self;
  private final ArrayDeque<Held> held = new ArrayDeque<>();
  private final ArrayDeque<Message> toSelf = new ArrayDeque<>();
  private List<Effect> effects = new ArrayList<>();
  private long issued;
  private long durable;

  EffectQueue(NodeId self) {
    this.self = self;
  }

  public void emit(Effect effect) {
    effects.add(effect);
  }

  /** Sends without waiting for the disk. A node receives its own messages within the same step. */
  public void send(NodeId to, Message message) {
    if (to.equals(self)) {
      toSelf.addLast(message);
    } else {
      effects.add(new Effect.Send(to, message));
    }
  }

  /** Sends once the write {@code sequence} is durable. */
  void sendAfter(long sequence, NodeId to, Message message) {
    if (sequence <= durable) {
      send(to, message);
    } else {
      held.addLast(new Held(sequence, to, message));
    }
  }

  /** Sequence of the latest write. */
  long issued() {
    return issued;
  }

  boolean isAllDurable() {
    return issued == durable;
  }

  long issueNext() {
    return ++issued;
  }

  /**
   * Writes up to {@code sequence} are durable. Sends the messages that waited for them, and drops
   * those of a term before {@code term}.
   */
  void persisted(long sequence, long term) {
    Checks.that(sequence <= issued, "only an issued write can become durable", sequence, issued);
    durable = Math.max(durable, sequence);
    while (!held.isEmpty() && held.getFirst().sequence() <= durable) {
      Held next = held.removeFirst();
      if (next.message().term() >= term) {
        send(next.to(), next.message());
      }
    }
  }

  public @Nullable Message nextToSelf() {
    return toSelf.pollFirst();
  }

  /** Takes the effects of this step. */
  List<Effect> take() {
    if (effects.isEmpty()) {
      return List.of();
    }
    List<Effect> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }
}
