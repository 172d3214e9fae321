package dev.trimaran.raft.node.requests;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.node.model.DiskPriority;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A proposal that a client of this node has submitted and whose outcome is not yet known. */
public final class Pending {

  /** The objects that track a proposal, and the header of its entry. */
  private static final int OVERHEAD_BYTES = 256;

  /** The heap that the proposal uses. */
  public final long bytes;

  public final DiskPriority priority;

  /** The command, which is replaced by an empty array once {@link #proposal} has a copy. */
  byte[] command;

  public final CompletableFuture<Object> future = new CompletableFuture<>();
  public long sequence;

  /** The encoded proposal, created for the first attempt and reused for retries. */
  @Nullable Proposal proposal;

  long deadlineNanos;

  /** The number of times that the proposal was passed to the consensus core. */
  int attempts;

  /** The number of attempts that were rejected and therefore not appended to any log. */
  int rejections;

  long lastAttemptTick;
  boolean retryScheduled;

  /** Whether the last rejection came from an overloaded leader. */
  boolean overloaded;

  public Pending(byte[] command, DiskPriority priority) {
    this.priority = priority;
    this.command = command;
    this.bytes = HeapSizes.ofArray(command.length + OVERHEAD_BYTES);
  }

  /** Returns whether every attempt was rejected, so that no log can contain the command. */
  boolean certainlyNotAppended() {
    return attempts == rejections;
  }
}
