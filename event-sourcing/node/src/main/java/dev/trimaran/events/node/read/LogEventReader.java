package dev.trimaran.events.node.read;

import dev.trimaran.base.Checks;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.IndexedName;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.QueryReader;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Reads events, links and query results from this node's log, using the index to locate them. */
public final class LogEventReader implements EventReader, LinkReader, QueryReader {

  private final EventIndex index;
  private final Heads heads;
  private final AllReads all;
  private final StreamReads byStream;
  private final LinkReads links;
  private final QueryReads queries;
  private final LongSupplier nowMillis;
  private final Shared shared;

  private record Shared(
      EventFetcher fetcher, TermCounts counts, ToLongFunction<ScavengePoint> lastCleanedEntry) {}

  /**
   * Creates a reader.
   *
   * @param log the Raft log, which retains all entries
   * @param nowMillis the wall clock in milliseconds since 1970, used for {@code $maxAge}
   * @param lastCleanedEntry the last log entry from which a scavenge has removed its events
   */
  public LogEventReader(
      EventIndex index,
      Heads heads,
      LogReader log,
      LongSupplier nowMillis,
      ToLongFunction<ScavengePoint> lastCleanedEntry) {
    this(
        index,
        heads,
        new Shared(
            new EventFetcher(index, log),
            new TermCounts(index.caches().newReaderCache()),
            lastCleanedEntry),
        nowMillis);
  }

  private LogEventReader(EventIndex index, Heads heads, Shared shared, LongSupplier nowMillis) {
    EventFetcher fetcher =
        shared.fetcher.hiding(() -> new Selection(heads, shared.lastCleanedEntry));
    this.shared = shared;
    this.index = index;
    this.heads = heads;
    this.all = new AllReads(fetcher);
    this.byStream = new StreamReads(index, heads, shared.fetcher, nowMillis);
    this.links = new LinkReads(fetcher, shared.counts);
    this.queries = new QueryReads(fetcher, heads);
    this.nowMillis = nowMillis;
  }

  @Override
  public EventReader withoutPayloads() {
    var light =
        new Shared(shared.fetcher.withoutPayloads(), shared.counts, shared.lastCleanedEntry);
    return new LogEventReader(index, heads, light, nowMillis);
  }

  @Override
  public MemoryPool callMemory() {
    return index.account().pool(Purpose.EVENT_CALLS);
  }

  @Override
  public boolean isReady() {
    return heads.isReady();
  }

  @Override
  public long nextPosition() {
    return index.view().next();
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout)
      throws IOException, InterruptedException {
    return index.awaitBeyond(position, timeout);
  }

  @Override
  public boolean awaitChange(String stream, long position, Duration timeout)
      throws IOException, InterruptedException {
    return index.awaitChange(stream, position, timeout);
  }

  @Override
  public EventId idAt(long position) throws IOException {
    List<FetchedEvent> found =
        shared
            .fetcher
            .withoutPayloads()
            .range(index.view(), position, position + 1, new PageBudget(1), EventSelector.ALL);
    return found.getFirst().event().event().id();
  }

  @Override
  public StreamState state(String stream) throws IOException {
    return heads.head(stream).state();
  }

  @Override
  public StreamMetadata metadata(String stream) throws IOException {
    return heads.head(stream).metadata();
  }

  @Override
  public AllPage readAll(long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    return readAll(from, direction, maxEvents, maxBytes, EventSelector.ALL);
  }

  @Override
  public AllPage readAll(
      long from, Direction direction, int maxEvents, int maxBytes, EventSelector selector)
      throws IOException {
    check(from, maxEvents, maxBytes);
    return switch (direction) {
      case FORWARDS -> all.forwards(index.view(), from, maxEvents, maxBytes, selector);
      case BACKWARDS -> all.backwards(index.view(), from, maxEvents, maxBytes, selector);
    };
  }

  @Override
  public StreamPage readStream(
      String stream, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    check(from, maxEvents, maxBytes);
    return byStream.read(
        new StreamReads.StreamRequest(stream, from, direction, maxEvents, maxBytes));
  }

  @Override
  public StreamPage readMetadataEvent(String stream) throws IOException {
    return byStream.readMetadataEvent(stream);
  }

  @Override
  public @Nullable RecordedEvent event(String stream, long revision) throws IOException {
    return byStream.event(stream, revision);
  }

  @Override
  public boolean isVisible(RecordedEvent event) throws IOException {
    return byStream.isVisible(event);
  }

  @Override
  public boolean isLinkStream(String stream) {
    return linkTerm(stream) != null;
  }

  @Override
  public boolean isIndex(String name) {
    return indexTerm(name) != null;
  }

  @Override
  public StreamState linkState(String stream) throws IOException {
    IndexTerm term = linkTerm(stream);
    return term == null ? StreamState.ABSENT : links.state(index.view(), term);
  }

  @Override
  public LinkPage readLinks(
      String stream, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    check(from, maxEvents, maxBytes);
    LinkReads.Limits limits = limits(stream);
    return links.byRevision(
        // Obtain the index view after reading the limits, so that the view includes the metadata
        // event that set them.
        index.view(),
        new LinkReads.LinkRequest(
            stream, requireTerm(linkTerm(stream)), from, direction, maxEvents, maxBytes),
        limits);
  }

  private LinkReads.Limits limits(String stream) throws IOException {
    StreamMetadata metadata = metadata(stream);
    long oldest = metadata.oldestMillis(nowMillis.getAsLong());
    if (metadata.truncateBefore() != StreamMetadata.DELETED) {
      return new LinkReads.Limits(metadata, oldest, 0);
    }
    // As in any stream, a soft delete hides only what was written before it.
    List<RecordedEvent> deletion = withoutPayloads().readMetadataEvent(stream).events();
    long position = deletion.isEmpty() ? 0 : deletion.getFirst().position();
    return new LinkReads.Limits(metadata.withTruncateBefore(0), oldest, position);
  }

  @Override
  public AllPage readIndex(String name, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    check(from, maxEvents, maxBytes);
    return links.byPosition(
        index.view(),
        new LinkReads.LinkRequest(
            name, requireTerm(indexTerm(name)), from, direction, maxEvents, maxBytes));
  }

  @Override
  public MatchPage readMatching(
      EventQuery query, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException {
    check(from, maxEvents, maxBytes);
    return queries.read(
        index.view(), new QueryReads.QueryRequest(query, from, direction, maxEvents, maxBytes));
  }

  private static @Nullable IndexTerm linkTerm(String stream) {
    IndexedName name = IndexedName.parse(stream);
    if (name == null) {
      return null;
    }
    return switch (name.kind()) {
      case CATEGORY_LINKS -> IndexTerm.category(name.argument());
      case TYPE_LINKS -> IndexTerm.type(name.argument());
      case STREAM_LINKS -> IndexTerm.STREAM_START;
      case CATEGORY, TYPE, ALL -> null;
    };
  }

  private static @Nullable IndexTerm indexTerm(String index) {
    IndexedName name = IndexedName.parse(index);
    if (name == null) {
      return null;
    }
    return switch (name.kind()) {
      case CATEGORY -> IndexTerm.category(name.argument());
      case TYPE -> IndexTerm.type(name.argument());
      case ALL -> IndexTerm.ORDINARY;
      case CATEGORY_LINKS, TYPE_LINKS, STREAM_LINKS -> null;
    };
  }

  private static IndexTerm requireTerm(@Nullable IndexTerm term) {
    if (term == null) {
      throw new IllegalArgumentException("the name is not a link stream or an index");
    }
    return term;
  }

  private static void check(long from, int maxEvents, int maxBytes) {
    Checks.argument(from >= 0, "the start of a read must not be negative");
    Checks.argument(maxEvents > 0 && maxBytes > 0, "maxEvents and maxBytes must be positive");
  }
}
