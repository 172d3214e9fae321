package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.persistence.Persistence;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code CONFIG SET appendonly}, which turns the append-only log on or off. When the log
 * is turned on, the reply is sent once a snapshot of the existing data is durable. When the log is
 * turned off, the reply is sent once everything in the log is durable.
 */
final class AppendOnlySwitch {

  private final Persistence persistence;
  private final DurabilityQueue durabilityQueue;
  private final Set<Connection> waiting = new LinkedHashSet<>();

  AppendOnlySwitch(Persistence persistence, DurabilityQueue durabilityQueue) {
    this.persistence = persistence;
    this.durabilityQueue = durabilityQueue;
  }

  /**
   * Turns the log on or off, and delays the client's reply until the switch is complete.
   *
   * @param requester the client's connection, or null for an in-process request
   */
  void setAppendOnly(boolean on, @Nullable Connection requester) {
    persistence.appendOnly(on);
    if (requester != null && persistence.isSwitching()) {
      waiting.add(requester);
    }
  }

  boolean isWaiting(Connection connection) {
    return waiting.contains(connection);
  }

  void remove(Connection connection) {
    waiting.remove(connection);
  }

  /** Replies to the waiting clients if the switch is complete. */
  void replyIfComplete() {
    if (waiting.isEmpty() || persistence.isSwitching()) {
      return;
    }
    List<Connection> ready = List.copyOf(waiting);
    waiting.clear();
    persistence.settle();
    for (Connection connection : ready) {
      durabilityQueue.add(connection::release, persistence.appended());
    }
    durabilityQueue.release(persistence.durable());
  }
}
