package dev.trimaran.raft.node;

import dev.trimaran.raft.core.model.Proposal;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A proposal that a client of this node has submitted and whose outcome is not yet known. */
final class Pending {

  final byte[] command;
  final CompletableFuture<StateMachine.Result> future = new CompletableFuture<>();
  long sequence;

  /** The encoded proposal, created for the first attempt and reused for retries. */
  @Nullable Proposal proposal;

  long deadlineNanos;

  /** The number of times that the proposal was passed to the consensus core. */
  int attempts;

  /** The number of attempts that were rejected and therefore not appended to any log. */
  int rejections;

  long lastAttemptTick;
  boolean retryScheduled;

  Pending(byte[] command) {
    this.command = command;
  }

  /** Returns whether every attempt was rejected, so that no log can contain the command. */
  boolean certainlyNotAppended() {
    return attempts == rejections;
  }
}
