package dev.trimaran.events.node.group;

import dev.trimaran.events.core.group.GroupInput;
import dev.trimaran.events.core.group.NackAction;
import dev.trimaran.events.core.model.EventId;
import java.util.List;

/** A consumer's connection to its group. */
public final class GroupConnection {

  private final GroupRunner runner;
  private final long number;

  GroupConnection(GroupRunner runner, long number) {
    this.runner = runner;
    this.number = number;
  }

  /**
   * Acknowledges messages that the consumer has handled.
   *
   * @param onProcessed runs when the group has processed the acknowledgment; the client may then
   *     send another acknowledgment
   */
  public void ack(List<EventId> ids, Runnable onProcessed) {
    runner.submit(new GroupInput.Ack(number, ids), onProcessed);
  }

  /** Reports messages that could not be handled. */
  public void nack(List<EventId> ids, NackAction action, String reason, Runnable onProcessed) {
    runner.submit(new GroupInput.Nack(number, ids, action, reason), onProcessed);
  }

  /**
   * Disconnects the consumer.
   *
   * @param onDisconnected runs when no more events will be sent to the consumer. It does not run if
   *     the group has already closed the consumer's call
   */
  public void disconnect(Runnable onDisconnected) {
    runner.disconnect(number, onDisconnected);
  }
}
