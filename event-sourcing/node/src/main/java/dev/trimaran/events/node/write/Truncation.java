package dev.trimaran.events.node.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.codec.MetadataJson;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.memory.WriteMemory;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.raft.node.RaftException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Truncates a stream by setting {@code $tb} (truncate before) in its metadata, which hides the
 * events before that revision. The other metadata fields are preserved. The metadata is written
 * only if no other client has changed it since it was read.
 */
public final class Truncation {

  private static final int MAX_BYTES = 1 << 20;

  /** The maximum number of attempts if the metadata keeps changing. */
  private static final int MAX_ATTEMPTS = 10;

  /** The event metadata of a document that records where the stream's deleted events end. */
  private static final Pattern TRUNCATED_FROM =
      Pattern.compile("\\{\"truncatedFrom\":(\\d{1,18})}");

  private final EventReader reader;
  private final Randomness randomness;

  public Truncation(EventReader reader, Randomness randomness) {
    this.reader = reader;
    this.randomness = randomness;
  }

  /**
   * Truncates or soft-deletes a stream if it is at the expected revision, retrying if the metadata
   * changes concurrently. This method blocks until the write completes.
   *
   * @param guard the stream and its expected revision, without events
   * @param revision the first visible revision, or {@link StreamMetadata#DELETED} for a soft delete
   * @param created the current time, in milliseconds since 1970
   * @return the result. If the write is rejected, the result reports a conflict on the stream
   *     itself, never on its metadata stream
   */
  public CommandResult write(EventWriter writer, StreamAppend guard, long revision, long created)
      throws IOException {
    return WriteMemory.essential(
        reader.callMemory(), () -> writeUntilSettled(writer, guard, revision, created));
  }

  private CommandResult writeUntilSettled(
      EventWriter writer, StreamAppend guard, long revision, long created) throws IOException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      CommandResult result = write(writer, guard, before(guard.stream(), revision), created);
      if (result != null) {
        return result;
      }
    }
    throw tooManyConflicts(guard.stream());
  }

  /**
   * Truncates a stream's events before a revision, without affecting events that are written later.
   * The truncation point only moves forward: events that are already truncated never become visible
   * again, even if another call truncates or deletes the stream concurrently. This method blocks
   * until the write completes.
   *
   * @param created the current time, in milliseconds since 1970
   */
  public void truncateForward(EventWriter writer, String stream, long revision, long created)
      throws IOException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (WriteMemory.essential(
          reader.callMemory(), () -> tryTruncate(writer, stream, revision, created))) {
        return;
      }
    }
    throw tooManyConflicts(stream);
  }

  private boolean tryTruncate(EventWriter writer, String stream, long revision, long created)
      throws IOException {
    var guard = new StreamAppend(stream, ExpectedRevision.ANY, List.of());
    // Read the metadata first. If it changes afterwards, the write is rejected and the caller
    // retries.
    LatestMetadata latest = latest(stream);
    StreamState state = reader.state(stream);
    long target = Math.min(revision, state.revision() + 1);
    byte[] origin = latest.origin(reader.metadata(stream).truncateBefore());
    return state.kind() != StreamState.Kind.LIVE
        || target <= reader.metadata(stream).first(state.revision())
        || write(writer, guard, latest.truncated(target, origin), created) != null;
  }

  /**
   * Writes the metadata and returns the result. Returns null if another client changed the metadata
   * concurrently.
   */
  private static @Nullable CommandResult write(
      EventWriter writer, StreamAppend guard, StreamAppend metadata, long created) {
    var append = new EventCommand.Append(created, List.of(guard, metadata), null);
    CommandResult result = writer.write(append).join();
    if (!(result instanceof CommandResult.Refused rejected)) {
      return result;
    }
    CommandResult.Violation first = rejected.violations().getFirst();
    return first.index() == 0 || first.actual().kind() == StreamState.Kind.TOMBSTONED
        ? new CommandResult.Refused(
            List.of(
                new CommandResult.Violation(0, guard.stream(), guard.expected(), first.actual())))
        : null;
  }

  static RaftException tooManyConflicts(String stream) {
    return new RaftException(
        RaftException.Reason.OVERLOADED,
        "the metadata of " + stream + " keeps changing concurrently; try again");
  }

  /**
   * Replaces the {@code $tb} of a deletion that a client has merely copied from the stream's
   * metadata. This method blocks while it reads the current metadata.
   *
   * <p>The stored document shows a deletion while the stream is deleted, and also after an append
   * that was not amended has recreated the stream. Writing that document back must not delete the
   * new events. JavaScript also rounds the value, which is then not a 64-bit integer.
   *
   * @param index the write that replaces the stream's metadata
   * @throws IllegalArgumentException if the write could be either a copy or a new deletion
   */
  void replaceCopiedDeletion(String stream, List<StreamAppend> writes, int index)
      throws IOException {
    // A request to delete a stream always checks the stream's revision.
    if (writes.stream()
        .anyMatch(write -> write.stream().equals(stream) && write.events().isEmpty())) {
      return;
    }
    ProposedEvent event = writes.get(index).events().getLast();
    boolean isExact = MetadataJson.read(event.data()).truncateBefore() == StreamMetadata.DELETED;
    LatestMetadata latest = latest(stream);
    boolean mayBeCopy =
        isExact
            ? latest.deletedBefore() == StreamMetadata.DELETED
            : latest.deletedBefore() > 0 && MetadataDocument.hasRoundedDeletion(event.data());
    if (!mayBeCopy) {
      return;
    }
    long current = reader.metadata(stream).truncateBefore();
    boolean isDeleted = current == StreamMetadata.DELETED;
    if (isExact && !MetadataDocument.isEdit(event.data(), latest.document)) {
      Checks.argument(
          isDeleted,
          "cannot append to "
              + latest.stream
              + ": the stream has been recreated, and this $tb would"
              + " delete its new events; set $tb to "
              + current
              + " to keep them, or delete the stream");
      return;
    }
    byte[] document = MetadataDocument.replaceTruncateBefore(event.data(), isDeleted ? 0 : current);
    writes.set(index, withLast(writes.get(index), event.contentType(), document, event.metadata()));
  }

  /**
   * Amends the writes of a command so that the deleted events of a stream stay hidden. This method
   * blocks while it reads the current metadata.
   *
   * <p>A client may lower a {@code $tb} that it has set itself. Each metadata event of a recreated
   * stream therefore records the revision below which {@code $tb} cannot go. A stream that was
   * recreated by an import, or by release 0.7.0 or earlier, has no such record. A stream of links
   * has no revisions of its own, so new metadata undoes its deletion.
   *
   * @param index the write that replaces the stream's metadata, or -1 if there is none
   */
  void keepDeleted(String stream, List<StreamAppend> writes, int index) throws IOException {
    // In this order, a deletion after the first read fails the write, and the last read shows an
    // append after the second.
    LatestMetadata latest = latest(stream);
    StreamState state = reader.state(stream);
    long current = reader.metadata(stream).truncateBefore();
    boolean isDeleted = current == StreamMetadata.DELETED;
    if (state.kind() == StreamState.Kind.TOMBSTONED || (index < 0 && !isDeleted)) {
      return;
    }
    long min = isDeleted ? state.revision() + 1 : Math.min(current, latest.deletedBefore());
    if (index < 0) {
      writes.add(latest.truncated(min, truncatedFrom(min)));
      return;
    }
    StreamAppend write = writes.get(index);
    ProposedEvent event = write.events().getLast();
    long requested = MetadataJson.read(event.data()).truncateBefore();
    if (requested == StreamMetadata.DELETED) {
      return;
    }
    if (!isDeleted && requested >= min && Math.max(0, truncatedFrom(event.metadata())) >= min) {
      writes.add(latest.followedBy(List.of()));
      return;
    }
    byte[] document = MetadataDocument.withTruncateBefore(event.data(), Math.max(requested, min));
    if (isDeleted || event.metadata().length > 0) {
      writes.add(latest.followedBy(List.of(newEvent(document, truncatedFrom(min)))));
      return;
    }
    // KurrentDB adds no event here, so clients expect their own event to be the last.
    writes.set(index, withLast(write, ContentType.JSON, document, truncatedFrom(min)));
    writes.add(latest.followedBy(List.of()));
  }

  /** Returns a write whose last event has other contents. */
  private static StreamAppend withLast(
      StreamAppend write, ContentType type, byte[] data, byte[] metadata) {
    List<ProposedEvent> events = new ArrayList<>(write.events());
    ProposedEvent last = events.removeLast();
    events.add(new ProposedEvent(last.id(), last.type(), type, data, metadata, last.tags()));
    return new StreamAppend(write.stream(), write.expected(), events);
  }

  private static byte[] truncatedFrom(long revision) {
    return ("{\"truncatedFrom\":" + revision + "}").getBytes(UTF_8);
  }

  /** Returns the revision in an event's metadata, or -1 if there is none. */
  private static long truncatedFrom(byte[] eventMetadata) {
    Matcher matcher = TRUNCATED_FROM.matcher(new String(eventMetadata, UTF_8));
    return matcher.matches() ? Long.parseLong(matcher.group(1)) : -1;
  }

  private ProposedEvent newEvent(byte[] document, byte[] eventMetadata) {
    return new ProposedEvent(
        EventId.random(randomness),
        StreamMetadata.EVENT_TYPE,
        ContentType.JSON,
        document,
        eventMetadata,
        List.of());
  }

  /**
   * Builds the metadata write that sets {@code $tb}, without submitting it. This method blocks
   * while it reads the current metadata.
   *
   * @param revision the first visible revision, or {@link StreamMetadata#DELETED} for a soft delete
   */
  public StreamAppend before(String stream, long revision) throws IOException {
    return latest(stream).truncated(revision);
  }

  /** Like {@link #before}, but sets {@code $maxCount}. */
  public StreamAppend toMaxCount(String stream, long count) throws IOException {
    LatestMetadata latest = latest(stream);
    byte[] document = MetadataDocument.withMaxCount(latest.document, count);
    return latest.followedBy(List.of(newEvent(document, latest.eventMetadata)));
  }

  private LatestMetadata latest(String stream) throws IOException {
    String metadata = StreamNames.metadataOf(stream);
    StreamPage page =
        reader.readStream(metadata, Long.MAX_VALUE, Direction.BACKWARDS, 1, MAX_BYTES);
    byte[] document =
        page.events().isEmpty() ? new byte[] {'{', '}'} : page.events().getFirst().event().data();
    byte[] eventMetadata =
        page.events().isEmpty() ? new byte[0] : page.events().getFirst().event().metadata();
    return new LatestMetadata(metadata, page.state().revision(), document, eventMetadata);
  }

  /** A stream's metadata as it was read. */
  private final class LatestMetadata {
    private final String stream;

    /** The revision of the metadata; negative when there is none. */
    private final long revision;

    private final byte[] document;
    private final byte[] eventMetadata;

    LatestMetadata(String stream, long revision, byte[] document, byte[] eventMetadata) {
      this.stream = stream;
      this.revision = revision;
      this.document = document;
      this.eventMetadata = eventMetadata;
    }

    /**
     * Returns event metadata with the revision at which an unbroken series of truncations began. An
     * append to a deleted stream also sets {@code $tb}, and the toolkit must distinguish the two,
     * because a snapshot survives only a truncation.
     */
    byte[] origin(long truncateBefore) {
      return truncatedFrom(eventMetadata) >= 0 ? eventMetadata : truncatedFrom(truncateBefore);
    }

    /** Returns an upper bound for the end of the deleted events, or 0 if none is recorded. */
    long deletedBefore() {
      // An append that was not amended recreates a stream without changing its document.
      return MetadataJson.read(document).truncateBefore() == StreamMetadata.DELETED
          ? StreamMetadata.DELETED
          : Math.max(0, truncatedFrom(eventMetadata));
    }

    /** Returns the write that replaces this metadata with a new {@code $tb}. */
    StreamAppend truncated(long before) {
      return truncated(before, new byte[0]);
    }

    StreamAppend truncated(long before, byte[] origin) {
      byte[] changed = MetadataDocument.withTruncateBefore(document, before);
      return followedBy(List.of(newEvent(changed, origin)));
    }

    /** Returns a write that is rejected if the metadata has changed. */
    StreamAppend followedBy(List<ProposedEvent> events) {
      ExpectedRevision expected =
          revision < 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision);
      return new StreamAppend(stream, expected, events);
    }
  }
}
