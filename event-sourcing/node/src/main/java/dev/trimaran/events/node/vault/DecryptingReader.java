package dev.trimaran.events.node.vault;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.QueryReader;
import dev.trimaran.events.node.model.ReadMeter;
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

  private static final byte[] EMPTY = new byte[0];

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

  private RecordedEvent decrypt(RecordedEvent event) throws IOException {
    ProposedEvent encrypted = event.event();
    if (!Envelope.isSealed(encrypted.data())) {
      return event;
    }
    String subject = SubjectDocument.storedSubject(encrypted.metadata());
    if (subject == null) {
      return event;
    }
    ReadMeter.reserve(HeapSizes.ofArray(encrypted.data().length));
    try {
      DataKey key = vault.find(subject, Envelope.key(encrypted.data()));
      return key == null
          ? withPayload(event, EMPTY, SubjectDocument.shredded(encrypted.metadata()))
          : withPayload(
              event,
              Envelope.open(key, subject, encrypted.id(), encrypted.data()),
              encrypted.metadata());
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "the event at position " + event.position() + " cannot be decrypted", e);
    } catch (CompletionException e) {
      throw new IOException("the encryption keys are currently unavailable: " + e.getMessage(), e);
    }
  }

  private static RecordedEvent withPayload(RecordedEvent event, byte[] data, byte[] metadata) {
    ProposedEvent original = event.event();
    var decrypted =
        new ProposedEvent(
            original.id(),
            original.type(),
            original.contentType(),
            data,
            metadata,
            original.tags());
    return new RecordedEvent(
        event.position(), event.stream(), event.revision(), event.created(), decrypted);
  }

  /** Decrypts the events of a page. Returns the same list if no event was encrypted. */
  private List<RecordedEvent> decrypt(List<RecordedEvent> page) throws IOException {
    List<RecordedEvent> decrypted = null;
    for (int i = 0; i < page.size(); i++) {
      RecordedEvent event = decrypt(page.get(i));
      if (event != page.get(i)) {
        decrypted = decrypted == null ? new ArrayList<>(page) : decrypted;
        decrypted.set(i, event);
      }
    }
    return decrypted == null ? page : decrypted;
  }

  private AllPage decrypt(AllPage page) throws IOException {
    List<RecordedEvent> decrypted = decrypt(page.events());
    return decrypted == page.events() ? page : new AllPage(decrypted, page.next(), page.end());
  }

  // ---- events

  @Override
  public MemoryPool callMemory() {
    return events.callMemory();
  }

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
  public boolean awaitChange(String stream, long position, Duration timeout)
      throws IOException, InterruptedException {
    return events.awaitChange(stream, position, timeout);
  }

  @Override
  public EventId idAt(long position) throws IOException {
    return events.idAt(position);
  }

  @Override
  public StreamState state(String stream) throws IOException {
    return events.state(stream);
  }

  @Override
  public StreamMetadata metadata(String stream) throws IOException {
    return events.metadata(stream);
  }

  @Override
  public AllPage readAll(long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    return decrypt(events.readAll(from, direction, maxEvents, maxBytes));
  }

  @Override
  public AllPage readAll(
      long from, Direction direction, int maxEvents, int maxBytes, EventSelector selector)
      throws IOException {
    return decrypt(events.readAll(from, direction, maxEvents, maxBytes, selector));
  }

  @Override
  public StreamPage readStream(
      String stream, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    StreamPage page = events.readStream(stream, from, direction, maxEvents, maxBytes);
    List<RecordedEvent> decrypted = decrypt(page.events());
    return decrypted == page.events()
        ? page
        : new StreamPage(page.state(), decrypted, page.next(), page.first(), page.end());
  }

  @Override
  public @Nullable RecordedEvent event(String stream, long revision) throws IOException {
    RecordedEvent event = events.event(stream, revision);
    return event == null ? null : decrypt(event);
  }

  @Override
  public boolean isVisible(RecordedEvent event) throws IOException {
    return events.isVisible(event);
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
    List<Link> decrypted = new ArrayList<>();
    for (Link link : page.links()) {
      decrypted.add(new Link(link.stream(), link.revision(), decrypt(link.target())));
    }
    return new LinkPage(page.state(), decrypted, page.next(), page.first(), page.end());
  }

  @Override
  public AllPage readIndex(String name, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    return decrypt(links.readIndex(name, from, direction, maxEvents, maxBytes));
  }

  // ---- queries

  @Override
  public MatchPage readMatching(
      EventQuery query, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    MatchPage page = queries.readMatching(query, from, direction, maxEvents, maxBytes);
    List<RecordedEvent> decrypted = decrypt(page.events());
    return decrypted == page.events()
        ? page
        : new MatchPage(decrypted, page.next(), page.end(), page.last());
  }
}
