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
 * Reads the system link streams and the named indexes. A <em>link</em> is an event that points to
 * another event. Link streams and named indexes are computed from the node's event index; the links
 * are not stored in the log.
 *
 * <p>The link streams {@code $ce-<category>}, {@code $et-<type>} and {@code $streams} are read by
 * revision. The named indexes {@code $idx-all}, {@code $idx-ce-<category>} and {@code
 * $idx-et-<type>} are read by position.
 */
public interface LinkReader {

  /** Returns whether a name denotes a link stream, which is read by revision. */
  boolean isLinkStream(String stream);

  /** Returns whether a name denotes an index, which is read by position. */
  boolean isIndex(String name);

  /**
   * Returns the state of a link stream: live with the revision of its last link, or absent if it
   * has no links.
   */
  StreamState linkState(String stream) throws IOException;

  /**
   * Reads the visible links of a link stream. The retention limits in the stream's metadata apply
   * as in any other stream. A link is omitted if the event that it points to has been removed from
   * disk, but {@code $streams} keeps such links. The remaining links keep their revisions.
   *
   * @param from the start revision, inclusive in both directions; use {@code Long.MAX_VALUE} to
   *     read backwards from the end
   * @param maxEvents the maximum number of links to read, including omitted links
   * @param maxBytes the maximum total size of data and metadata. At least one event is read, even
   *     if it exceeds this size
   */
  LinkPage readLinks(String stream, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException;

  /** Returns the link at a revision, or null if it is hidden or does not exist. */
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
   * @param from the start position, inclusive in both directions, as for {@link
   *     EventReader#readAll}
   * @return a page like that of {@link EventReader#readAll}, containing only the events in the
   *     index
   */
  EventReader.AllPage readIndex(
      String name, long from, Direction direction, int maxEvents, int maxBytes) throws IOException;

  /**
   * A page of a link stream.
   *
   * @param next the revision at which the next page starts, or -1 if a backwards read reached the
   *     start
   * @param first the oldest revision that is visible under the stream's metadata
   * @param end whether there are currently no more links in this direction
   */
  record LinkPage(StreamState state, List<Link> links, long next, long first, boolean end) {
    public LinkPage {
      links = List.copyOf(links);
    }
  }

  /**
   * A link to an event.
   *
   * @param stream the name of the link stream
   * @param revision the link's revision in that stream
   * @param target the event that the link points to
   */
  record Link(String stream, long revision, RecordedEvent target) {

    /** The event type of links. */
    public static final String TYPE = "$>";

    /** The usual length of the metadata, without the stream name. */
    private static final int METADATA_CHARS = 64;

    /**
     * Returns this link as an event, in the form that KurrentDB would have written. The event's id
     * is derived from the target's id.
     *
     * <p>In a {@code $ce-<category>} stream, the target may itself be a link. Because readers
     * follow only one level of links, the returned event then points directly to the final target.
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
                  id.high() ^ stream.hashCode(), Long.rotateLeft(id.low(), 1) ^ revision),
              TYPE,
              ContentType.BINARY,
              data,
              metadata(category),
              List.of());
      return new RecordedEvent(target.position(), stream, revision, target.created(), link);
    }

    /** Returns the metadata that KurrentDB subscribers use to identify a link's origin. */
    private byte[] metadata(boolean category) {
      EventId id = target.event().id();
      var json =
          new StringBuilder(METADATA_CHARS + target.stream().length())
              .append("{\"$causedBy\":\"")
              .append(new UUID(id.high(), id.low()));
      if (category) {
        JsonStringEncoder.getInstance().quoteAsString(target.stream(), json.append("\",\"$o\":\""));
      }
      boolean tombstone = target.revision() == ExpectedRevision.TOMBSTONE;
      return json.append(tombstone ? "\",\"$deleted\":-1}" : "\"}").toString().getBytes(UTF_8);
    }
  }
}
