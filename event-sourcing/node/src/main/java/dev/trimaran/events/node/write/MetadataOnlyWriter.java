package dev.trimaran.events.node.write;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.Violation;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lets an append that expects its stream to exist succeed if the stream has metadata but no events,
 * as in KurrentDB. The state machine considers a stream to exist only if it has events. That rule
 * cannot be changed, because every release must apply the log identically.
 *
 * <p>For such a stream, this writer therefore removes the expectation and adds a <em>guard</em>: a
 * write without events that checks that the stream's metadata is unchanged. A soft delete changes
 * the metadata, so a successful guard proves that the stream has not been soft-deleted since this
 * writer looked it up.
 */
public final class MetadataOnlyWriter implements EventWriter {

  /** The maximum number of attempts if the metadata keeps changing. */
  private static final int MAX_ATTEMPTS = 10;

  private static final StreamState DELETED = new StreamState(StreamState.Kind.SOFT_DELETED, -1);

  private final EventWriter writer;
  private final EventReader reader;

  public MetadataOnlyWriter(EventWriter writer, EventReader reader) {
    this.writer = writer;
    this.reader = reader;
  }

  @Override
  public CompletableFuture<CommandResult> write(EventCommand command) {
    return switch (command) {
      case EventCommand.Append append
          when append.writes().stream().anyMatch(write -> expectsExistence(write.expected())) ->
          append(append, MAX_ATTEMPTS);
      case EventCommand.Tombstone tombstone when expectsExistence(tombstone.expected()) ->
          tombstone(tombstone);
      case EventCommand.Append _ -> writer.write(command);
      case EventCommand.Tombstone _ -> writer.write(command);
      case EventCommand.Import _ -> writer.write(command);
    };
  }

  private static boolean expectsExistence(ExpectedRevision expected) {
    return expected instanceof ExpectedRevision.StreamExists;
  }

  private CompletableFuture<CommandResult> append(EventCommand.Append append, int attempts) {
    List<StreamAppend> writes = new ArrayList<>(append.writes());
    int requestedWrites = writes.size();
    for (int i = 0; i < requestedWrites; i++) {
      StreamAppend write = writes.get(i);
      long revision =
          expectsExistence(write.expected()) ? metadataOnlyRevision(write.stream()) : -1;
      if (revision >= 0) {
        String metadata = StreamNames.metadataOf(write.stream());
        writes.set(i, new StreamAppend(write.stream(), ExpectedRevision.ANY, write.events()));
        writes.add(new StreamAppend(metadata, ExpectedRevision.exactly(revision), List.of()));
      }
    }
    return writer
        .write(new EventCommand.Append(append.created(), writes, append.condition()))
        .thenComposeAsync(
            result ->
                result instanceof CommandResult.Refused rejected
                        && isOutdated(rejected, requestedWrites)
                    ? retry(append, attempts - 1)
                    : CompletableFuture.completedFuture(asRequested(result, append.writes())),
            Thread::startVirtualThread);
  }

  private CompletableFuture<CommandResult> retry(EventCommand.Append append, int attempts) {
    if (attempts == 0) {
      throw Truncation.tooManyConflicts(append.writes().getFirst().stream());
    }
    return append(append, attempts);
  }

  /**
   * Returns whether the command was rejected because this node had outdated metadata when it
   * proposed the command. If so, a retry is worthwhile. By the time the node learns of the
   * rejection, it has applied all earlier log entries and therefore has the newer metadata.
   */
  private boolean isOutdated(CommandResult.Refused rejected, int requestedWrites) {
    return rejected.violations().stream()
        .anyMatch(violation -> violation.index() >= requestedWrites || missedMetadata(violation));
  }

  private boolean missedMetadata(Violation violation) {
    return expectsExistence(violation.expected())
        && violation.actual().kind() == StreamState.Kind.ABSENT
        && state(StreamNames.metadataOf(violation.stream())).kind() == StreamState.Kind.LIVE
        && !isMarkedDeleted(violation.stream());
  }

  /** Translates a result back to the client's original writes and expected revisions. */
  private CommandResult asRequested(CommandResult result, List<StreamAppend> requested) {
    return switch (result) {
      case CommandResult.Written written ->
          new CommandResult.Written(
              written.written().subList(0, requested.size()),
              written.position(),
              written.repeated());
      case CommandResult.Refused rejected ->
          new CommandResult.Refused(
              rejected.violations().stream()
                  .map(violation ->
                      asRequested(violation, requested.get(violation.index()).expected()))
                  .toList());
      case CommandResult.ConditionFailed failed -> failed;
    };
  }

  private Violation asRequested(Violation violation, ExpectedRevision expected) {
    boolean deleted =
        expectsExistence(expected)
            && violation.actual().kind() == StreamState.Kind.ABSENT
            && isMarkedDeleted(violation.stream());
    return new Violation(
        violation.index(), violation.stream(), expected, deleted ? DELETED : violation.actual());
  }

  /**
   * Permanently deletes (tombstones) a stream. Unlike an append, a tombstone command cannot include
   * a check of the metadata. If the stream has only metadata, it is therefore deleted
   * unconditionally, even if another client appends to it concurrently.
   */
  private CompletableFuture<CommandResult> tombstone(EventCommand.Tombstone requested) {
    var unconditional =
        new EventCommand.Tombstone(
            requested.created(), requested.stream(), ExpectedRevision.ANY, requested.id());
    return writer
        .write(requested)
        .thenComposeAsync(
            result ->
                result instanceof CommandResult.Refused rejected
                        && missedMetadata(rejected.violations().getFirst())
                    ? writer.write(unconditional)
                    : CompletableFuture.completedFuture(result),
            Thread::startVirtualThread);
  }

  /**
   * Returns the revision of the metadata stream if the given stream has metadata but no events.
   * Returns -1 otherwise.
   */
  private long metadataOnlyRevision(String stream) {
    // The revision is read first: if the metadata changes afterwards, the guard fails.
    StreamState metadata = state(StreamNames.metadataOf(stream));
    boolean hasOnlyMetadata =
        metadata.kind() == StreamState.Kind.LIVE
            && state(stream).kind() == StreamState.Kind.ABSENT
            && !isMarkedDeleted(stream);
    return hasOnlyMetadata ? metadata.revision() : -1;
  }

  private boolean isMarkedDeleted(String stream) {
    try {
      return reader.metadata(stream).truncateBefore() == StreamMetadata.DELETED;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private StreamState state(String stream) {
    try {
      return reader.state(stream);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
