package dev.trimaran.events.node.write;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.memory.WriteMemory;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.ReadMeter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Restores a soft-deleted stream when a client appends to it. A soft delete is recorded in the
 * {@code $tb} (truncate before) field of the stream's metadata. This writer extends the append so
 * that it also sets {@code $tb} to the first new revision. Without that update, the metadata would
 * still mark the stream as deleted. A client that edited the metadata and wrote it back would then
 * delete the stream again.
 *
 * <p>While the extended append is being written, other commands for the stream wait, so that each
 * caller's commands stay in order.
 */
public final class UndeletingWriter implements EventWriter {

  /** The maximum number of attempts if other clients keep deleting and restoring the stream. */
  private static final int MAX_ATTEMPTS = 3;

  /** The caller may be an event loop, so it makes only a few lookups. */
  static final int MAX_INLINE_LOOKUPS = 100;

  private static final int QUEUED_STREAM_BYTES = 96;

  private final EventWriter writer;
  private final EventReader reader;
  private final Truncation truncation;
  private final StreamQueue queue = new StreamQueue();

  public UndeletingWriter(EventWriter writer, EventReader reader, Truncation truncation) {
    this.writer = writer;
    this.reader = reader;
    this.truncation = truncation;
  }

  @Override
  public CompletableFuture<CommandResult> write(EventCommand command) {
    int lookups = command instanceof EventCommand.Append append ? append.writes().size() : 0;
    boolean mustWait =
        lookups > MAX_INLINE_LOOKUPS || (!queue.isEmpty() && queue.containsAny(streams(command)));
    try {
      if (!mustWait && deletedStreams(command).isEmpty()) {
        return writer.write(command);
      }
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    ReadMeter.reserve((long) lookups * QUEUED_STREAM_BYTES);
    var result = new CompletableFuture<CommandResult>();
    var submitted = new CompletableFuture<Void>();
    CompletableFuture<Void> turn = queue.join(streams(command), submitted);
    Thread.ofVirtual()
        .start(() -> {
          try {
            turn.join();
            WriteMemory.hold(
                    reader.callMemory(),
                    () -> {
                      submit(command, result);
                      return result;
                    })
                .whenComplete((unused, failure) -> {
                  if (failure != null) {
                    result.completeExceptionally(failure);
                  }
                });
          } catch (RuntimeException e) {
            result.completeExceptionally(e);
          } catch (IOException e) {
            result.completeExceptionally(new UncheckedIOException(e));
          } finally {
            submitted.complete(null);
          }
        });
    return result;
  }

  private static Set<String> streams(EventCommand command) {
    return switch (command) {
      case EventCommand.Append append ->
          append.writes().stream().map(StreamAppend::stream).collect(Collectors.toSet());
      case EventCommand.Tombstone tombstone -> Set.of(tombstone.stream());
      case EventCommand.Import imported ->
          imported.events().stream().map(ImportedEvent::stream).collect(Collectors.toSet());
    };
  }

  private void submit(EventCommand command, CompletableFuture<CommandResult> result)
      throws IOException {
    if (command instanceof EventCommand.Append append) {
      for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
        List<String> deleted = deletedStreams(append);
        if (deleted.isEmpty()) {
          break;
        }
        CommandResult outcome = writeWithMetadata(append, deleted);
        if (outcome != null) {
          result.complete(outcome);
          return;
        }
      }
    }
    writer
        .write(command)
        .whenComplete((written, failure) -> {
          if (failure == null) {
            result.complete(written);
          } else {
            result.completeExceptionally(failure);
          }
        });
  }

  /**
   * Writes the command together with the metadata update. Returns null if the command must be
   * retried or written without the update.
   */
  private @Nullable CommandResult writeWithMetadata(
      EventCommand.Append append, List<String> deleted) throws IOException {
    List<StreamAppend> writes = new ArrayList<>(append.writes());
    for (String stream : deleted) {
      writes.add(truncation.before(stream, reader.state(stream).revision() + 1));
    }
    try {
      var command = new EventCommand.Append(append.created(), writes, append.condition());
      return switch (writer.write(command).join()) {
        case CommandResult.Written written -> withoutMetadataWrites(written, deleted.size());
        case CommandResult.ConditionFailed failed -> failed;
        // Either an expected revision did not match (the client's or the metadata stream's), or the
        // append is a retry. In each case, writing the command without the metadata update produces
        // the correct result.
        case CommandResult.Refused ignored -> null;
      };
    } catch (IllegalArgumentException e) {
      return null; // adding the metadata would exceed the command limits
    }
  }

  /** Removes the metadata writes from a result, so that it matches the client's request. */
  private static CommandResult withoutMetadataWrites(CommandResult.Written written, int added) {
    int requestedWrites = written.written().size() - added;
    return new CommandResult.Written(
        written.written().subList(0, requestedWrites),
        written.position() - added,
        written.repeated());
  }

  private List<String> deletedStreams(EventCommand command) throws IOException {
    List<String> deletedStreams = List.of();
    if (!(command instanceof EventCommand.Append append)) {
      return deletedStreams;
    }
    for (StreamAppend write : append.writes()) {
      if (!write.events().isEmpty()
          && !StreamNames.isMetadata(write.stream())
          && isDeleted(write.stream())) {
        deletedStreams = deletedStreams.isEmpty() ? new ArrayList<>() : deletedStreams;
        deletedStreams.add(write.stream());
      }
    }
    return deletedStreams;
  }

  /**
   * Returns whether a stream is soft-deleted. If a stream was deleted while it had metadata but no
   * events, its state is {@code ABSENT}, and only the metadata shows the deletion.
   */
  private boolean isDeleted(String stream) throws IOException {
    return reader.metadata(stream).truncateBefore() == StreamMetadata.DELETED
        && reader.state(stream).kind() != StreamState.Kind.TOMBSTONED;
  }
}
