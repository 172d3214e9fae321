package dev.trimaran.events.node.storage;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.events.core.index.EventLocation;
import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.index.Journal;
import dev.trimaran.events.core.index.OpenSegment;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.model.IndexSink;
import dev.trimaran.raft.node.model.ScrubbedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index of this node's log. One thread adds events and <em>publishes</em> them (makes them
 * visible to readers) in batches. Any thread may read the published events through {@link #view}.
 * Index segments that have not been written to a file yet stay in memory, at about 3 MiB each.
 *
 * <p>A segment ends at each multiple of {@link IndexConfig#segmentEvents}, and earlier if the names
 * of its terms need too much memory.
 */
public final class EventIndex implements IndexSink {

  private static final Logger LOG = LoggerFactory.getLogger(EventIndex.class);

  /** The number of events that are added to the open segment together. */
  private static final int MAX_BATCH_EVENTS = 256;

  /** The usual memory for encoding a segment's file, per event. */
  private static final int SEALING_BYTES_PER_EVENT = 32;

  private static final long MIN_BACKLOG_BYTES = 3L << 20;
  private static final Duration MAX_BACKLOG_PAUSE = Duration.ofSeconds(1);
  private static final Duration TRIM_PERIOD = Duration.ofMillis(100);

  /** The period while the caches hold so little that trimming them would not help other work. */
  private static final Duration SMALL_TRIM_PERIOD = Duration.ofSeconds(1);

  /** Caches up to this size are trimmed only when they are used. */
  private static final int SMALL_CACHE_BYTES = 1 << 20;

  private final World world;
  private final IndexConfig config;
  private final long secret;
  private final IndexFiles files;
  private final SegmentSealer sealer;
  private final RecentCommands recent;
  private final IndexCaches caches;
  private final MemoryAccount account;
  private final Reservation reservation;
  private final long maxTermBytes;
  private volatile Runnable onProgress = () -> {};
  private final Loops.@Nullable Loop trimmer;

  /** Gets a permit for each file that has been written. */
  private final Semaphore sealed = new Semaphore(0);

  private final NewEventsSignal newEvents = new NewEventsSignal();
  private final List<IndexedEvent> batch = new ArrayList<>();
  private long next;
  private volatile IndexView view;

  /** The memory that the terms of all full segments had. Checkpoints store it. */
  private long fullTermBytes;

  /** The memory of the full segments that have no file yet. */
  private volatile long backlogBytes;

  /**
   * Creates an empty index, which {@link #restore} can then load from files.
   *
   * @param secret a number that clients do not know, so that they cannot choose names that slow
   *     down the index
   * @param onFailure called if writing a file fails, in which case the node must stop
   */
  public EventIndex(
      World world,
      IndexConfig config,
      long secret,
      MemoryAccount account,
      Consumer<IOException> onFailure) {
    this.world = world;
    this.config = config;
    this.secret = secret;
    this.account = account;
    this.reservation = account.pool(Purpose.EVENT_BUFFERS).newReservation();
    this.maxTermBytes = 2L * config.bufferBytes(account);
    this.caches = new IndexCaches(account, config);
    this.files = new IndexFiles(world.disk(), config, caches, onFailure);
    this.recent = caches.recent();
    this.view = empty();
    this.sealer = new SegmentSealer(world, config.identity(), this::onSealed, onFailure);
    boolean isSmall = Math.max(config.cacheBytes(), config.recentBytes()) <= SMALL_CACHE_BYTES;
    this.trimmer =
        isSmall
            ? null
            : world
                .loops()
                .start(
                    "event-caches",
                    new Trimmer(caches),
                    cause ->
                        onFailure.accept(new IOException("trimming the caches failed", cause)));
  }

  private record Trimmer(IndexCaches caches) implements Poller {

    @Override
    public long poll(long nowNanos) {
      caches.trim();
      return nowNanos + (caches.areSmall() ? SMALL_TRIM_PERIOD : TRIM_PERIOD).toNanos();
    }

    @Override
    public boolean isShort() {
      return true;
    }
  }

  public IndexCaches caches() {
    return caches;
  }

  public MemoryAccount account() {
    return account;
  }

  /** Returns false while applying must wait for full segments to be written. */
  public boolean hasRoom() {
    return !hasBacklog(1);
  }

  public boolean isDiskFull() {
    return sealer.isDiskFull();
  }

  /** Sets a listener that is called when {@link #hasRoom} may have changed. */
  public void onProgress(Runnable listener) {
    onProgress = listener;
  }

  /** Returns the published part of the index. This method is thread-safe. */
  public IndexView view() {
    return view;
  }

  /** Returns the hash of a stream name. This method is thread-safe. */
  public long hash(String stream) {
    return config.hash().applyAsLong(stream);
  }

  /**
   * Returns the command in a log entry from the cache of recent commands, or null if the command is
   * not cached. This method is thread-safe.
   */
  public @Nullable ByteBuffer recent(long entry) {
    return recent.get(entry);
  }

  /**
   * Evicts cached commands that are out of date because the log has been rewritten to remove
   * deleted events. This method is thread-safe.
   *
   * @param last the last entry to evict
   */
  public void evictRecent(long last) {
    recent.removeThrough(last);
  }

  /**
   * Waits until the event at {@code position} has been published. This method is thread-safe.
   *
   * @return true if the event has been published, or false if the wait timed out
   * @throws IOException if the index is closed
   */
  public boolean awaitBeyond(long position, Duration timeout)
      throws IOException, InterruptedException {
    return newEvents.awaitBeyond(NewEventsSignal.WHOLE_LOG, position, timeout);
  }

  /** Like {@link #awaitBeyond}, but ignores most events that do not affect the stream. */
  public boolean awaitChange(String stream, long position, Duration timeout)
      throws IOException, InterruptedException {
    return newEvents.awaitBeyond(NewEventsSignal.slotOf(stream), position, timeout);
  }

  @Override
  public void recorded(long entry, int number, RecordedEvent event) {
    Checks.that(event.position() == next, "positions must have no gaps", event.position(), next);
    next++;
    IndexedEvent indexed = indexedEvent(entry, number, event);
    batch.add(indexed);
    newEvents.add(event.stream(), indexed.terms());
    if (batch.size() == MAX_BATCH_EVENTS) {
      addBatch();
    }
  }

  /** Offers a command that has recorded events to the cache. Nobody may modify it afterward. */
  public void cache(long entry, ByteBuffer command) {
    recent.add(entry, command);
  }

  private IndexedEvent indexedEvent(long entry, int number, RecordedEvent event) {
    return new IndexedEvent(
        new EventLocation(entry, number, event.revision()),
        event.created(),
        config.hash().applyAsLong(event.stream()),
        IndexTerm.of(event));
  }

  /**
   * Sets a listener that receives the first position of each segment whose file is corrupt. This
   * method is thread-safe.
   */
  public void onDamage(LongConsumer listener) {
    files.onDamage(listener);
  }

  /** Returns the index files for the scrub. This method is thread-safe. */
  public ScrubbedFiles scrubbedFiles() {
    return new ScrubbedIndex(files, this::view, world.disk().place());
  }

  /** Creates an {@link IndexSink} that rebuilds one segment, given the segment's first position. */
  public SegmentRefill refill(long first) {
    var empty = new OpenSegment(first, view.anySegmentAt(first).size(), secret);
    return new SegmentRefill(empty, this::indexedEvent, sealer::seal);
  }

  /** Makes all events that have been added so far visible to readers. */
  public void publish() {
    if (next > view.next()) {
      addBatch();
      updateView();
      newEvents.signal(next);
    }
  }

  /** Moves the batch to the segments, where readers ignore it until it is published. */
  private void addBatch() {
    int added = 0;
    while (added < batch.size()) {
      MemorySegment newest = newest();
      added = newest.add(batch, added, this::isFull);
      if (isFull(newest.openSegment())) {
        fullTermBytes += newest.termBytes();
        startSegment(newest.end());
        sealer.seal(newest);
        awaitBacklog();
      }
    }
    batch.clear();
  }

  private boolean isFull(OpenSegment segment) {
    return segment.size() > 0
        && (segment.end() % config.segmentEvents() == 0 || segment.termBytes() >= maxTermBytes);
  }

  /**
   * One command can fill segments faster than they are written. The pause has a maximum, because
   * readers wait for that command.
   */
  private void awaitBacklog() {
    sealed.drainPermits();
    if (hasBacklog(2) && !sealer.isDiskFull()) {
      try {
        boolean _ = sealed.tryAcquire(MAX_BACKLOG_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns whether several full segments exceed a multiple of their share of the memory. */
  private boolean hasBacklog(int multiple) {
    return backlogBytes > multiple * MIN_BACKLOG_BYTES
        && backlogBytes
            > multiple * Part.EVENT_INDEX_BACKLOG.of(account.limitBytes(Purpose.Kind.WORK))
        && view.segments().stream().filter(MemorySegment.class::isInstance).count() > 2;
  }

  /** Measures the full segments, after their list has changed. */
  private synchronized void measureSegments() {
    long backlog = 0;
    for (Segment<IOException> segment : view.segments().subList(0, view.segments().size() - 1)) {
      if (segment instanceof MemorySegment full) {
        backlog += full.heapBytes();
      }
    }
    backlogBytes = backlog;
    publishSize();
  }

  private synchronized void publishSize() {
    long sealing = backlogBytes == 0 ? 0 : (long) SEALING_BYTES_PER_EVENT * config.segmentEvents();
    reservation.set(newest().heapBytes() + backlogBytes + sealing);
  }

  /** Returns the list of the files, and the content of the segments that have no file yet. */
  public CheckpointPiece capture() {
    Encoder sealedSegments = new Encoder(64).varint(config.segmentEvents()).varint(fullTermBytes);
    List<CheckpointPiece> journals = new ArrayList<>();
    for (Segment<IOException> segment : view.segments()) {
      if (segment instanceof MemorySegment memory) {
        journals.add(memory.journal().withLength());
      } else {
        sealedSegments.varint(segment.size()).varint(segment.latestCreated());
      }
    }
    return journals.stream()
        .reduce(CheckpointPiece.of(sealedSegments.varint(0).toBuffer()), CheckpointPiece::then);
  }

  /**
   * Restores the index from the result of {@link #capture}, without reading its files.
   *
   * @param events the number of events in the log when the snapshot was taken
   * @return false if a file is missing or the snapshot is unusable. The index is then empty, and
   *     the caller must {@link #reset} it and replay the log
   */
  public boolean restore(long events, ByteBuffer captured) throws IOException {
    clear();
    try {
      load(events, captured);
      newEvents.signalAll(events);
      return true;
    } catch (DecodeException e) {
      LOG.warn("rebuilding the index from the log: {}", e.getMessage());
      return false;
    }
  }

  /** Clears the index and deletes its files, before the log is replayed from its first entry. */
  public void reset() throws IOException {
    clear();
    newEvents.signalAll(0);
    removeFrom(0);
  }

  /** Stops writing full segments to files, and closes the files. */
  public void close() {
    newEvents.stop();
    sealer.stop();
    files.close();
    if (trimmer != null) {
      trimmer.stop();
    }
    caches.close();
    reservation.close();
  }

  private synchronized void clear() {
    sealer.reset();
    batch.clear();
    recent.clear();
    fullTermBytes = 0;
    next = 0;
    view = empty();
    measureSegments();
  }

  private void load(long events, ByteBuffer captured) throws IOException, DecodeException {
    Decoder in = new Decoder(captured);
    if (in.varint() != config.segmentEvents()) {
      throw new DecodeException("the checkpoint's index uses a different segment size");
    }
    fullTermBytes = in.varint();
    Set<String> names = Set.copyOf(world.disk().list(IndexFileNames.DIRECTORY));
    List<Segment<IOException>> segments = new ArrayList<>();
    long inFiles = 0;
    for (int size = (int) in.varint(); size > 0; size = (int) in.varint()) {
      if (!names.contains(IndexFileNames.name(inFiles))) {
        throw new DecodeException(IndexFileNames.path(inFiles) + " is missing");
      }
      segments.add(files.segment(inFiles, size, in.varint()));
      inFiles += size;
    }
    List<MemorySegment> memory = new ArrayList<>();
    while (in.remaining() > 0) {
      memory.add(new MemorySegment(Journal.replay(in.bytes(), config.segmentEvents(), secret)));
    }
    if (memory.isEmpty()
        || memory.getFirst().first() != inFiles
        || memory.getLast().end() != events) {
      throw new DecodeException("the checkpoint's index does not match its event count");
    }
    removeFrom(inFiles);
    segments.addAll(memory);
    installSegments(segments, events);
    for (MemorySegment full : memory.subList(0, memory.size() - 1)) {
      sealer.seal(full);
    }
  }

  /** Deletes the files of all segments that start at or after a position. */
  private void removeFrom(long position) throws IOException {
    for (String name : world.disk().list(IndexFileNames.DIRECTORY)) {
      if (IndexFileNames.isSegment(name) && Long.parseLong(name.substring(0, 20)) >= position) {
        files.delete(Long.parseLong(name.substring(0, 20)));
      }
    }
  }

  private OpenSegment segment(long first) {
    return new OpenSegment(first, config.segmentEvents(), secret);
  }

  private MemorySegment newest() {
    return (MemorySegment) view.segments().getLast();
  }

  private synchronized void startSegment(long first) {
    List<Segment<IOException>> segments = new ArrayList<>(view.segments());
    segments.add(new MemorySegment(segment(first)));
    view = new IndexView(segments, view.next());
    measureSegments();
  }

  private synchronized void updateView() {
    view = new IndexView(view.segments(), next);
    publishSize();
  }

  private synchronized void installSegments(List<Segment<IOException>> segments, long events) {
    next = events;
    view = new IndexView(segments, events);
    measureSegments();
  }

  private IndexView empty() {
    return new IndexView(List.of(new MemorySegment(segment(0))), 0);
  }

  /**
   * Switches readers to a segment's newly written file. The file replaces either the in-memory
   * segment or an earlier, corrupt file.
   */
  private void onSealed(long first) {
    files.evict(first);
    synchronized (this) {
      List<Segment<IOException>> segments = new ArrayList<>(view.segments());
      int number = view.numberAt(first);
      if (number < segments.size() - 1) {
        Segment<IOException> full = segments.get(number);
        segments.set(number, files.segment(first, full.size(), full.latestCreated()));
        view = new IndexView(segments, view.next());
        measureSegments();
        sealed.release();
      }
    }
    onProgress.run();
  }
}
