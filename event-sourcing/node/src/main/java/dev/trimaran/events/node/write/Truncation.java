package dev.trimaran.events.node.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.port.Randomness;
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
import java.util.List;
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

  private static final String TRUNCATED_FROM = "{\"truncatedFrom\":";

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
      CommandResult result =
          write(writer, guard, latest(guard.stream()).truncated(revision), created);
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
   * Builds the metadata write that sets {@code $tb}, without submitting it. This method blocks
   * while it reads the current metadata.
   *
   * @param revision the first visible revision, or {@link StreamMetadata#DELETED} for a soft delete
   */
  public StreamAppend before(String stream, long revision) throws IOException {
    return latest(stream).truncated(revision);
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
      return new String(eventMetadata, UTF_8).startsWith(TRUNCATED_FROM)
          ? eventMetadata
          : (TRUNCATED_FROM + truncateBefore + "}").getBytes(UTF_8);
    }

    /** Returns the write that replaces this metadata with a new {@code $tb}. */
    StreamAppend truncated(long before) {
      return truncated(before, new byte[0]);
    }

    StreamAppend truncated(long before, byte[] origin) {
      var event =
          new ProposedEvent(
              EventId.random(randomness),
              StreamMetadata.EVENT_TYPE,
              ContentType.JSON,
              MetadataDocument.withTruncateBefore(document, before),
              origin,
              List.of());
      ExpectedRevision expected =
          revision < 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision);
      return new StreamAppend(stream, expected, List.of(event));
    }
  }
}
