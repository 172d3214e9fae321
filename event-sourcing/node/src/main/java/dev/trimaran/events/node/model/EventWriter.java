package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import java.util.concurrent.CompletableFuture;

/** Writes commands to the log. Every node takes writes and forwards them to the leader. */
public interface EventWriter {

  /**
   * Writes a command. The future completes with its result when the command is durable on a
   * majority and applied here. It fails with {@link dev.trimaran.raft.node.RaftException}, which
   * reports whether the command may still have taken effect. Sending it again with the same ids is
   * safe.
   *
   * @throws IllegalArgumentException when the command exceeds one of {@link
   *     dev.trimaran.events.core.model.EventLimits}; the message names the limit
   */
  CompletableFuture<CommandResult> write(EventCommand command);

  /**
   * Writes a command whose events only some releases understand. The default suits a writer without
   * other members; a writer that wraps another must pass the version on.
   *
   * @param version the {@link dev.trimaran.events.core.model.CommandVersion} of the first release
   *     that understands the events
   * @throws OlderMemberException when a member may run an earlier release; nothing is written
   */
  default CompletableFuture<CommandResult> write(EventCommand command, int version) {
    return write(command);
  }
}
