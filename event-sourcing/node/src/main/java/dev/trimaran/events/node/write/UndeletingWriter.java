package dev.trimaran.events.node.write;

import dev.trimaran.events.core.append.ExpectedRevisions;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.Violation;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recreates a soft-deleted stream when a client writes its events or its metadata, and keeps the
 * deleted events hidden. A soft delete is recorded only in the {@code $tb} (truncate before) field
 * of the stream's metadata, and the state machine's rules cannot change. This writer therefore
 * amends the command:
 *
 * <ul>
 *   <li>A write to a deleted stream also sets {@code $tb} to the next revision, as in KurrentDB.
 *       Otherwise new metadata would restore the deleted events, and a client that wrote the old
 *       metadata back would delete the stream again.
 *   <li>Later metadata cannot lower {@code $tb} below that revision; see {@link
 *       Truncation#keepDeleted}.
 *   <li>An edit of a deleted stream's metadata is not a new deletion; see {@link
 *       Truncation#replaceCopiedDeletion}.
 *   <li>This node may not have applied a deletion yet. Each amendment therefore expects the
 *       revision of the metadata on which it is based, and is repeated if the metadata has changed.
 * </ul>
 *
 * <p>While an amended command is being written, other commands for its streams wait, so that each
 * caller's commands stay in order.
 */
public final class UndeletingWriter implements EventWriter {

  /** The maximum number of attempts if the metadata keeps changing. */
  private static final int MAX_ATTEMPTS = 10;

  /** The caller may be an event loop, so it makes only a few lookups. */
  static final int MAX_INLINE_LOOKUPS = 100;

  private static final int QUEUED_STREAM_BYTES = 96;

  private final EventWriter writer;
  private final EventReader reader;
  private final Truncation truncation;
  private final Executor executor;
  private final StreamQueue queue = new StreamQueue();

  public UndeletingWriter(EventWriter writer, EventReader reader, Truncation truncation) {
    this(writer, reader, truncation, Thread::startVirtualThread);
  }

  /** Creates a writer that reads metadata on the given executor, which may wait for the disk. */
  public UndeletingWriter(
      EventWriter writer, EventReader reader, Truncation truncation, Executor executor) {
    this.writer = writer;
    this.reader = reader;
    this.truncation = truncation;
    this.executor = executor;
  }

  @Override
  public CompletableFuture<CommandResult> write(EventCommand command) {
    int lookups = command instanceof EventCommand.Append append ? append.writes().size() : 0;
    boolean mustWait =
        lookups > MAX_INLINE_LOOKUPS || (!queue.isEmpty() && queue.containsAny(streams(command)));
    try {
      if (!mustWait && streamsToAmend(command).isEmpty()) {
        return writer.write(command);
      }
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    ReadMeter.reserve((long) lookups * QUEUED_STREAM_BYTES);
    var submitted = new CompletableFuture<Void>();
    return queue
        .join(streams(command), submitted)
        .thenComposeAsync(_ -> submit(command, submitted, MAX_ATTEMPTS), executor)
        .whenComplete((result, failure) -> submitted.complete(null));
  }

  /** Returns the queues of a command. A stream shares its queue with its metadata. */
  private static Set<String> streams(EventCommand command) {
    Stream<String> names =
        switch (command) {
          case EventCommand.Append append -> append.writes().stream().map(StreamAppend::stream);
          case EventCommand.Tombstone tombstone -> Stream.of(tombstone.stream());
          case EventCommand.Import imported ->
              imported.events().stream().map(ImportedEvent::stream);
        };
    return names
        .map(name -> StreamNames.isMetadata(name) ? StreamNames.describedStream(name) : name)
        .collect(Collectors.toSet());
  }

  private CompletableFuture<CommandResult> submit(
      EventCommand command, CompletableFuture<Void> submitted, int attempts) {
    try {
      return WriteMemory.hold(
          reader.callMemory(),
          () ->
              command instanceof EventCommand.Append append
                  ? amend(append, submitted, attempts)
                  : writeUnchanged(command, submitted));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private CompletableFuture<CommandResult> writeUnchanged(
      EventCommand command, CompletableFuture<Void> submitted) {
    CompletableFuture<CommandResult> result = writer.write(command);
    submitted.complete(null);
    return result;
  }

  private CompletableFuture<CommandResult> amend(
      EventCommand.Append original, CompletableFuture<Void> submitted, int attempts)
      throws IOException {
    List<StreamAppend> writes = new ArrayList<>(original.writes());
    Map<String, Integer> streams = streamsToAmend(original);
    for (Map.Entry<String, Integer> stream : streams.entrySet()) {
      if (stream.getValue() >= 0) {
        truncation.replaceCopiedDeletion(stream.getKey(), writes, stream.getValue());
      }
    }
    var append =
        new EventCommand.Append(original.created(), List.copyOf(writes), original.condition());
    MetadataRules.check(append); // An amendment would repair malformed metadata.
    int requested = writes.size();
    for (Map.Entry<String, Integer> stream : streams.entrySet()) {
      truncation.keepDeleted(stream.getKey(), writes, stream.getValue());
    }
    if (writes.size() == requested) {
      return writeUnchanged(append, submitted);
    }
    try {
      return writer
          .write(new EventCommand.Append(append.created(), writes, append.condition()))
          .thenComposeAsync(
              result ->
                  result instanceof CommandResult.Refused rejected
                      ? onRejected(append, rejected, submitted, attempts - 1)
                      : CompletableFuture.completedFuture(asRequested(result, writes, requested)),
              executor);
    } catch (IllegalArgumentException e) {
      if (replacesMetadata(append)) {
        throw e;
      }
      return writeUnchanged(append, submitted); // The amendment exceeds the command's limits.
    }
  }

  /**
   * Continues after an amended command was rejected. The command may be a retry, which is only
   * recognized without the amendment. An unchanged command is safe if it has no metadata, because
   * the state machine then hides the deleted events, or if it cannot be recorded.
   */
  private CompletableFuture<CommandResult> onRejected(
      EventCommand.Append append,
      CommandResult.Refused rejected,
      CompletableFuture<Void> submitted,
      int attempts) {
    int requested = append.writes().size();
    if (rejected.violations().stream()
        .anyMatch(violation -> violation.index() < requested && isPermanent(violation))) {
      return writeUnchanged(append, submitted);
    }
    Violation last = rejected.violations().getLast();
    boolean isOutdated = last.index() >= requested;
    if (isOutdated && attempts > 0) {
      return submit(append, submitted, attempts);
    }
    if (!replacesMetadata(append)) {
      return writeUnchanged(append, submitted);
    }
    if (isOutdated) {
      throw Truncation.tooManyConflicts(StreamNames.describedStream(last.stream()));
    }
    return recognizeRetry(append, rejected);
  }

  /**
   * Returns the original result of a retry, and otherwise the rejection. The state machine looks
   * for a retry before it checks expectations, so a guard that always fails prevents a new write.
   */
  private CompletableFuture<CommandResult> recognizeRetry(
      EventCommand.Append append, CommandResult.Refused rejected) {
    List<StreamAppend> writes = new ArrayList<>(append.writes());
    StreamAppend metadata =
        writes.stream().filter(UndeletingWriter::replacesMetadata).findFirst().orElseThrow();
    writes.add(new StreamAppend(metadata.stream(), ExpectedRevision.TOMBSTONED, List.of()));
    return writer
        .write(new EventCommand.Append(append.created(), writes, append.condition()))
        .thenApply(result ->
            result instanceof CommandResult.Refused
                ? rejected
                : asRequested(result, writes, writes.size() - 1));
  }

  /** Returns whether a write of metadata expects a state that has passed. */
  private static boolean isPermanent(Violation violation) {
    long expected = violation.expected() instanceof ExpectedRevision.Exactly(long at) ? at : -1;
    return StreamNames.isMetadata(violation.stream())
        && violation.actual().revision() > expected
        && !ExpectedRevisions.isMet(violation.expected(), violation.actual());
  }

  /** Removes the added writes from a result, so that it matches the client's request. */
  private static CommandResult asRequested(
      CommandResult result, List<StreamAppend> writes, int requested) {
    if (!(result instanceof CommandResult.Written written)) {
      return result;
    }
    int added = writes.stream().skip(requested).mapToInt(write -> write.events().size()).sum();
    return new CommandResult.Written(
        written.written().subList(0, requested), written.position() - added, written.repeated());
  }

  /**
   * Returns the streams whose deleted events a command could affect. Each has the index of the last
   * write that replaces its metadata, or -1.
   */
  private Map<String, Integer> streamsToAmend(EventCommand command) throws IOException {
    if (!(command instanceof EventCommand.Append append)) {
      return Map.of();
    }
    Map<String, Integer> streams = new LinkedHashMap<>();
    for (int i = 0; i < append.writes().size(); i++) {
      StreamAppend write = append.writes().get(i);
      if (replacesMetadata(write)) {
        streams.put(StreamNames.describedStream(write.stream()), i);
      } else if (!write.events().isEmpty() && isDeleted(write.stream())) {
        streams.putIfAbsent(write.stream(), -1);
      }
    }
    return streams;
  }

  private static boolean replacesMetadata(EventCommand.Append append) {
    return append.writes().stream().anyMatch(UndeletingWriter::replacesMetadata);
  }

  /** A stream's first metadata needs no amendment, because a deletion also writes metadata. */
  private static boolean replacesMetadata(StreamAppend write) {
    return StreamNames.isMetadata(write.stream())
        && !write.events().isEmpty()
        && !write.expected().equals(ExpectedRevision.NO_STREAM);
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
