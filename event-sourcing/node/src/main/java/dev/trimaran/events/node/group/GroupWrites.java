package dev.trimaran.events.node.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.core.group.GroupCheckpoint;
import dev.trimaran.events.core.group.GroupEvent;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.raft.node.RaftException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Writes a consumer group's checkpoints and parked (dead-letter) messages. A write with an unknown
 * outcome is retried with the same event ids, so the store records the write only once.
 */
final class GroupWrites {

  private static final long RETRY_DELAY_MS = 1_000;
  private static final long TIMEOUT_MS = 2_000;

  /**
   * A constant used to derive a parked message's id from the original id, so that parking the same
   * message again produces the same id.
   */
  private static final long PARKED_ID_SALT = 0x7061726b65640000L;

  private static final int INCARNATION_SHIFT = 20;

  private final GroupKey key;
  private final GroupContext context;
  private final BooleanSupplier isRunning;
  private final Executor delayedExecutor =
      CompletableFuture.delayedExecutor(RETRY_DELAY_MS, TimeUnit.MILLISECONDS);

  /**
   * A number that distinguishes this group from deleted groups with the same name. It is mixed into
   * the ids of parked messages, so that those ids differ between such groups.
   */
  private final long incarnation;

  /** The expected state of the checkpoint stream for the next write. */
  private volatile ExpectedRevision expectedRevision;

  private CompletableFuture<Boolean> latest = CompletableFuture.completedFuture(true);

  GroupWrites(GroupKey key, GroupContext context, BooleanSupplier isRunning) throws IOException {
    this.key = key;
    this.context = context;
    this.isRunning = isRunning;
    // This metadata changes only when a group is created or deleted.
    this.incarnation =
        context.reader().state(StreamNames.metadataOf(key.checkpointStream())).revision();
    this.expectedRevision = context.expected(key.checkpointStream());
  }

  /**
   * Writes a checkpoint, provided that no other node has written one since this node's last
   * checkpoint. Only one write may be outstanding.
   *
   * @return a future that yields true when the checkpoint is durable, or false if another node
   *     wrote a checkpoint first
   */
  CompletableFuture<Boolean> checkpoint(GroupCheckpoint checkpoint) {
    ProposedEvent event =
        context.json(
            "$SubscriptionCheckpoint",
            GroupDocuments.checkpoint(key, checkpoint.place()),
            GroupDocuments.retries(checkpoint.retries(), context.eventBytes() / 2));
    CompletableFuture<Boolean> done =
        write(new StreamAppend(key.checkpointStream(), expectedRevision, List.of(event)))
            .thenApply(written -> {
              written.ifPresent(last -> expectedRevision = ExpectedRevision.exactly(last));
              return written.isPresent();
            });
    latest = done;
    return done;
  }

  /** Waits briefly for the latest checkpoint write to complete. */
  void awaitCheckpoint() {
    try {
      latest.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // The failure is safe to ignore. If the write succeeds later, the restarted group notices:
      // its own checkpoint write fails, because that write expects an older revision.
    }
  }

  /**
   * Appends a message to the group's dead-letter stream. The future yields the message's revision
   * in that stream, or an empty result if the write was rejected.
   */
  CompletableFuture<Optional<Long>> park(GroupEvent message, String reason) {
    RecordedEvent targetEvent = message.event() == null ? message.link() : message.event();
    if (targetEvent == null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    EventId id = message.id();
    byte[] target = (targetEvent.revision() + "@" + targetEvent.stream()).getBytes(UTF_8);
    byte[] metadata =
        GroupDocuments.parked(reason, context.clock().currentTimeMillis(), message.place());
    var link =
        new ProposedEvent(
            EventId.ofBits(
                id.high() ^ PARKED_ID_SALT ^ message.place(),
                Long.rotateLeft(id.low(), 7) ^ incarnation << INCARNATION_SHIFT),
            LinkReader.Link.TYPE,
            ContentType.BINARY,
            target,
            metadata,
            List.of());
    return write(new StreamAppend(key.parkedStream(), ExpectedRevision.ANY, List.of(link)));
  }

  /** Removes the parked messages whose revision is less than {@code before}. */
  CompletableFuture<Boolean> truncateParked(long before) {
    ProposedEvent event =
        context.json(
            StreamMetadata.EVENT_TYPE, GroupDocuments.truncatedBefore(before), new byte[0]);
    String stream = StreamNames.metadataOf(key.parkedStream());
    return write(new StreamAppend(stream, ExpectedRevision.ANY, List.of(event)))
        .thenApply(Optional::isPresent);
  }

  /** Writes an event. The future yields its revision, or empty if the write was rejected. */
  private CompletableFuture<Optional<Long>> write(StreamAppend append) {
    return write(context.append(List.of(append)));
  }

  private CompletableFuture<Optional<Long>> write(EventCommand.Append command) {
    return propose(command)
        .handle((result, failure) -> {
          if (failure == null) {
            return CompletableFuture.completedFuture(revision(result));
          }
          Throwable cause =
              failure instanceof CompletionException && failure.getCause() != null
                  ? failure.getCause()
                  : failure;
          boolean mayPass =
              cause instanceof IOException
                  || (cause instanceof RaftException raft
                      && raft.reason() != RaftException.Reason.STOPPED);
          if (mayPass && isRunning.getAsBoolean()) {
            return CompletableFuture.supplyAsync(() -> write(command), delayedExecutor)
                .thenCompose(retry -> retry);
          }
          return CompletableFuture.<Optional<Long>>failedFuture(cause);
        })
        .thenCompose(outcome -> outcome);
  }

  private CompletableFuture<CommandResult> propose(EventCommand.Append command) {
    try {
      return context.writer().write(command);
    } catch (IllegalArgumentException e) {
      // The size limits may have been lowered since the group was created. Report this as a failed
      // write, because an uncaught exception would stop the node.
      return CompletableFuture.failedFuture(e);
    }
  }

  private static Optional<Long> revision(CommandResult result) {
    return result instanceof CommandResult.Written written
        ? Optional.of(written.written().getFirst().last())
        : Optional.empty();
  }
}
