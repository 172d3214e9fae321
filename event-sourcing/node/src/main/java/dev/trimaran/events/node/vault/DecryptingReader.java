package dev.trimaran.events.node.vault;

import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.QueryReader;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts events that contain personal data as they are read. Each such event was encrypted with
 * the key of its data subject, the person named by {@code $subject} in its metadata. If that key
 * has been deleted, the event is returned with empty data and with {@code "$shredded": true} in its
 * metadata.
 */
public final class DecryptingReader implements EventReader, LinkReader, QueryReader {

  private static final byte[] NOTHING = new byte[0];

  private final EventReader events;
  private final LinkReader links;
  private final QueryReader queries;
  private final Vault vault;

  public DecryptingReader(EventReader events, LinkReader links, QueryReader queries, Vault vault) {
    this.events = events;
    this.links = links;
    this.queries = queries;
    this.vault = vault;
  }

  private RecordedEvent open(RecordedEvent event) throws IOException {
    ProposedEvent sealed = event.event();
    if (!Envelope.isSealed(sealed.data())) {
      return event;
    }
    String subject = SubjectDocument.written(sealed.metadata());
    if (subject == null) {
      return event;
    }
    try {
      DataKey key = vault.find(subject, Envelope.key(sealed.data()));
      return key == null
          ? with(event, NOTHING, SubjectDocument.shredded(sealed.metadata()))
          : with(event, Envelope.open(key, subject, sealed.id(), sealed.data()), sealed.metadata());
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "the event at position " + event.position() + " cannot be decrypted", e);
    } catch (CompletionException e) {
      throw new IOException("the encryption keys are currently unavailable: " + e.getMessage(), e);
    }
  }

  private static RecordedEvent with(RecordedEvent event, byte[] data, byte[] metadata) {
    ProposedEvent old = event.event();
    var opened =
        new ProposedEvent(old.id(), old.type(), old.contentType(), data, metadata, old.tags());
    return new RecordedEvent(
        event.position(), event.stream(), event.revision(), event.created(), opened);
  }

  /** Decrypts the events of a page. Returns the same list if no event was encrypted. */
  private List<RecordedEvent> open(List<RecordedEvent> page) throws IOException {
    List<RecordedEvent> opened = null;
    for (int i = 0; i < page.size(); i++) {
      RecordedEvent event = open(page.get(i));
      if (event != page.get(i)) {
        opened = opened == null ? new ArrayList<>(page) : opened;
        opened.set(i, event);
      }
    }
    return opened == null ? page : opened;
  }

  private AllPage open(AllPage page) throws IOException {
    List<RecordedEvent> opened = open(page.events());
    return opened == page.events() ? page : new AllPage(opened, page.next(), page.end());
  }

  // ---- events

  /**
   * Always returns false, because a read may have to wait for an encryption key that this node has
   * not received yet.
   */
  @Override
  public boolean isReady() {
    return false;
  }

  @Override
  public long nextPosition() {
    return events.nextPosition();
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout)
      throws IOException, InterruptedException {
    return events.awaitBeyond(position, timeout);
  }

  @Override
  public StreamState state(String stream) {
    return events.state(stream);
  }

  @Override
  public StreamMetadata metadata(String stream) {
    return events.metadata(stream);
  }

  @Override
  public AllPage readAll(long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    return open(events.readAll(from, direction, maxEvents, maxBytes));
  }

  @Override
  public StreamPage readStream(
      String stream, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    StreamPage page = events.readStream(stream, from, direction, maxEvents, maxBytes);
    List<RecordedEvent> opened = open(page.events());
    return opened == page.events()
        ? page
        : new StreamPage(page.state(), opened, page.next(), page.first(), page.end());
  }

  @Override
  public @Nullable RecordedEvent event(String stream, long revision) throws IOException {
    RecordedEvent event = events.event(stream, revision);
    return event == null ? null : open(event);
  }

  // ---- links

  @Override
  public boolean isLinkStream(String stream) {
    return links.isLinkStream(stream);
  }

  @Override
  public boolean isIndex(String name) {
    return links.isIndex(name);
  }

  @Override
  public StreamState linkState(String stream) throws IOException {
    return links.linkState(stream);
  }

  @Override
  public LinkPage readLinks(
      String stream, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    LinkPage page = links.readLinks(stream, from, direction, maxEvents, maxBytes);
    List<Link> opened = new ArrayList<>();
    for (Link link : page.links()) {
      opened.add(new Link(link.stream(), link.revision(), open(link.target())));
    }
    return new LinkPage(page.state(), opened, page.next(), page.first(), page.end());
  }

  @Override
  public AllPage readIndex(String name, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    return open(links.readIndex(name, from, direction, maxEvents, maxBytes));
  }

  // ---- queries

  @Override
  public MatchPage readMatching(
      EventQuery query, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    MatchPage page = queries.readMatching(query, from, direction, maxEvents, maxBytes);
    List<RecordedEvent> opened = open(page.events());
    return opened == page.events()
        ? page
        : new MatchPage(opened, page.next(), page.end(), page.last());
  }
}
