package dev.trimaran.events.node.write;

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
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.raft.node.RaftException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets {@code $tb} in a stream's metadata and keeps the rest. The append is refused when another
 * client has changed the metadata meanwhile.
 */
public final class Truncation {

  private static final int MAX_BYTES = 1 << 20;

  /** The most attempts, in case the metadata changes all the time. */
  private static final int ATTEMPTS = 10;

  private final EventReader reader;
  private final Randomness randomness;

  public Truncation(EventReader reader, Randomness randomness) {
    this.reader = reader;
    this.randomness = randomness;
  }

  /**
   * Truncates or deletes a stream if it is as expected, and repeats that until the metadata has not
   * changed meanwhile. Blocks.
   *
   * @param guard the stream and its expected revision, without events
   * @param revision the first visible one; {@link StreamMetadata#DELETED} for a soft delete
   * @param created milliseconds since 1970
   * @return the result; violations concern the stream, never its metadata
   */
  public CommandResult write(EventWriter writer, StreamAppend guard, long revision, long created)
      throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      CommandResult result =
          write(writer, guard, latest(guard.stream()).truncated(revision), created);
      if (result != null) {
        return result;
      }
    }
    throw busy(guard.stream());
  }

  /**
   * Truncates the events of a stream before a revision, but not events that are yet to be written.
   * Hidden events stay hidden, even if another call truncates or deletes the stream at the same
   * time. Blocks.
   *
   * @param created milliseconds since 1970
   */
  public void forward(EventWriter writer, String stream, long revision, long created)
      throws IOException {
    var guard = new StreamAppend(stream, ExpectedRevision.ANY, List.of());
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      // Read the metadata first: if it changes afterwards, the write is refused and this loop runs
      // again.
      LatestMetadata latest = latest(stream);
      StreamPage page = reader.readStream(stream, 0, Direction.FORWARDS, 1, 1);
      long wanted = Math.min(revision, page.state().revision() + 1);
      if (page.state().kind() != StreamState.Kind.LIVE
          || wanted <= page.first()
          || write(writer, guard, latest.truncated(wanted), created) != null) {
        return;
      }
    }
    throw busy(stream);
  }

  /** The result; null when another client has changed the metadata meanwhile. */
  private static @Nullable CommandResult write(
      EventWriter writer, StreamAppend guard, StreamAppend metadata, long created) {
    var append = new EventCommand.Append(created, List.of(guard, metadata), null);
    CommandResult result = writer.write(append).join();
    if (!(result instanceof CommandResult.Refused refused)) {
      return result;
    }
    CommandResult.Violation first = refused.violations().getFirst();
    return first.index() == 0 || first.actual().kind() == StreamState.Kind.TOMBSTONED
        ? new CommandResult.Refused(
            List.of(
                new CommandResult.Violation(0, guard.stream(), guard.expected(), first.actual())))
        : null;
  }

  static RaftException busy(String stream) {
    return new RaftException(
        RaftException.Reason.OVERLOADED,
        "the metadata of " + stream + " keeps changing concurrently; try again");
  }

  /**
   * The append to the stream's metadata stream. Blocks.
   *
   * @param revision the first visible one; {@link StreamMetadata#DELETED} for a soft delete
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
    return new LatestMetadata(metadata, page.state().revision(), document);
  }

  /** A stream's metadata as it was read. */
  private final class LatestMetadata {
    private final String stream;

    /** The revision of the metadata; negative when there is none. */
    private final long revision;

    private final byte[] document;

    LatestMetadata(String stream, long revision, byte[] document) {
      this.stream = stream;
      this.revision = revision;
      this.document = document;
    }

    /** The append that replaces it. */
    StreamAppend truncated(long before) {
      var event =
          new ProposedEvent(
              EventId.random(randomness),
              StreamMetadata.EVENT_TYPE,
              ContentType.JSON,
              MetadataDocument.withTruncateBefore(document, before),
              new byte[0],
              List.of());
      ExpectedRevision expected =
          revision < 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision);
      return new StreamAppend(stream, expected, List.of(event));
    }
  }
}
