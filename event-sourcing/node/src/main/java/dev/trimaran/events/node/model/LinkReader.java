package dev.trimaran.events.node.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.IndexedName;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Reads the system's streams of links. They exist only in the index; the log has no links. {@code
 * $ce-<category>}, {@code $et-<type>} and {@code $streams} are read by revision, {@code $idx-all},
 * {@code $idx-ce-<category>} and {@code $idx-et-<type>} by position.
 */
public interface LinkReader {

  /** Whether a stream is one of those that are read by revision. */
  boolean isLinkStream(String stream);

  /** Whether a name is one of those that are read by position. */
  boolean isIndex(String name);

  /** Live with the revision of the last link, or absent. */
  StreamState linkState(String stream) throws IOException;

  /**
   * Reads the visible links of a stream, which its metadata limits as in any stream. Links to
   * scavenged events are left out, except in {@code $streams}; the others keep their revisions.
   *
   * @param from revision, inclusive in both directions; backwards from {@code Long.MAX_VALUE}
   *     begins at the end
   * @param maxEvents to read, including those that are left out
   * @param maxBytes of data and metadata; at least one event is returned, however large
   */
  LinkPage readLinks(String stream, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException;

  /** The link with a revision; null when it is hidden or does not exist. */
  default @Nullable RecordedEvent link(String stream, long revision) throws IOException {
    if (revision < 0) {
      return null;
    }
    List<Link> found = readLinks(stream, revision, Direction.FORWARDS, 1, 1).links();
    return found.isEmpty() || found.getFirst().revision() != revision
        ? null
        : found.getFirst().record();
  }

  /**
   * Reads an index.
   *
   * @param from position, inclusive in both directions, as for {@link EventReader#readAll}
   * @return the page of {@link EventReader#readAll}, with only the events of the index
   */
  EventReader.AllPage readIndex(
      String name, long from, Direction direction, int maxEvents, int maxBytes) throws IOException;

  /**
   * A page of a stream of links.
   *
   * @param next the revision where the next page begins; -1 beyond the start
   * @param first the oldest revision that the stream's metadata leaves visible
   * @param end whether nothing is left in this direction at the moment
   */
  record LinkPage(StreamState state, List<Link> links, long next, long first, boolean end) {
    public LinkPage {
      links = List.copyOf(links);
    }
  }

  /**
   * A link to an event.
   *
   * @param stream of links
   * @param revision of the link in that stream
   * @param target the event that the link points to
   */
  record Link(String stream, long revision, RecordedEvent target) {

    /** The type of links. */
    public static final String TYPE = "$>";

    /**
     * The link as KurrentDB would have written it. Its id is derived from the target's. Readers
     * follow only one link, so a category's link to another link points where that one does.
     */
    public RecordedEvent record() {
      EventId id = target.event().id();
      IndexedName name = IndexedName.parse(stream);
      boolean category = name != null && name.kind() == IndexedName.Kind.CATEGORY_LINKS;
      byte[] data =
          category && target.type().equals(TYPE)
              ? target.event().data()
              : new LinkTarget(target.stream(), target.revision()).encode();
      ProposedEvent link =
          new ProposedEvent(
              EventId.ofBits(
                  id.most() ^ stream.hashCode(), Long.rotateLeft(id.least(), 1) ^ revision),
              TYPE,
              ContentType.BINARY,
              data,
              metadata(category),
              List.of());
      return new RecordedEvent(target.position(), stream, revision, target.created(), link);
    }

    /** The properties by which subscribers of KurrentDB tell where a link comes from. */
    private byte[] metadata(boolean category) {
      EventId id = target.event().id();
      var json = new StringBuilder("{\"$causedBy\":\"").append(new UUID(id.most(), id.least()));
      if (category) {
        JsonStringEncoder.getInstance().quoteAsString(target.stream(), json.append("\",\"$o\":\""));
      }
      boolean tombstone = target.revision() == ExpectedRevision.TOMBSTONE;
      return json.append(tombstone ? "\",\"$deleted\":-1}" : "\"}").toString().getBytes(UTF_8);
    }
  }
}
