package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import java.util.concurrent.CompletableFuture;

/** Writes commands to the log. Any node accepts writes and forwards them to the leader. */
public interface EventWriter {

  /**
   * Writes a command. The future completes with the result once the command is durable on a
   * majority and applied on this node. On failure it completes with a {@link
   * dev.trimaran.raft.node.RaftException}, which indicates whether the command may still have taken
   * effect. It is safe to retry with the same event ids.
   *
   * @throws IllegalArgumentException if the command exceeds a limit in {@link
   *     dev.trimaran.events.core.model.EventLimits}; the message names the limit
   */
  CompletableFuture<CommandResult> write(EventCommand command);
}
