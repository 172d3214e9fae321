package dev.trimaran.events.node.scavenge;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.storage.IndexView;
import dev.trimaran.raft.node.LogReader;
import dev.trimaran.raft.node.LogRewriter;
import dev.trimaran.raft.node.LogRewriter.FullSegment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the latest scavenge on this node. A scavenge is started by an event in the log, called
 * the <em>scavenge point</em>. It frees the disk space of the events that readers could no longer
 * see at that point.
 *
 * <p>The scavenger runs on a dedicated event loop, which may block on the disk. It rewrites the
 * log's segment files one at a time, leaving out the data of the removed events. Only segments that
 * are full can be rewritten. A scavenge completes when all full segments up to the scavenge point
 * have been processed. A segment that was not yet full is processed later, when it fills up, unless
 * it has an erasure; see {@link ActiveSegment}.
 *
 * <p>After a crash, the scavenger resumes from its saved progress. It may then rewrite a segment a
 * second time, which is harmless.
 */
public final class Scavenger implements Poller {

  private static final Logger LOG = LoggerFactory.getLogger(Scavenger.class);
  private static final long UNKNOWN = -1;

  /** The time allowed for applying the last entries of a segment that has just been sealed. */
  private static final long APPLY_DELAY_NANOS = 100_000_000;

  /**
   * The dependencies of the scavenger.
   *
   * @param failed called if writing or syncing a file fails, in which case the node must stop
   */
  public record ScavengerContext(
      World world,
      Heads heads,
      EventIndex index,
      LogRewriter log,
      LogReader reader,
      ScavengeHistory history,
      Consumer<IOException> failed) {}

  private final ScavengerContext context;
  private final ScavengeConfig config;
  private final Clock clock;
  private final ScavengeThrottle throttle;
  private final ConcurrentLinkedQueue<Runnable> outcomes = new ConcurrentLinkedQueue<>();
  private final Deque<FullSegment> pending = new ArrayDeque<>();
  private volatile Loops.@Nullable Loop loop;
  private volatile ScavengeProgress progress;
  private int done;
  private boolean working;

  /** The log entry that contains the scavenge point, once it is known. */
  private long pointEntry = UNKNOWN;

  /**
   * The index of the last entry in any full segment, as of the most recent call to {@link #list}.
   */
  private long listed = UNKNOWN;

  private long notBefore = Long.MIN_VALUE;

  /** The id of the last scavenge that ended on this node. */
  private volatile EventId ended;

  private volatile ScavengeStatus status = ScavengeStatus.NONE;

  private Scavenger(ScavengerContext context, ScavengeConfig config) throws IOException {
    this.context = context;
    this.config = config;
    this.clock = context.world().clock();
    this.throttle = new ScavengeThrottle(clock, config.bytesPerSecond());
    this.progress = ScavengeProgress.read(context.world().disk());
    this.ended = progress.ended() ? progress.scavengeId() : ScavengeProgress.NONE.scavengeId();
  }

  /**
   * Starts the scavenger's event loop.
   *
   * @throws IOException if the progress file cannot be read
   */
  public static Scavenger start(ScavengerContext context, ScavengeConfig config)
      throws IOException {
    var scavenger = new Scavenger(context, config);
    scavenger.loop =
        context
            .world()
            .loops()
            .start(
                "event-scavenge",
                scavenger,
                cause -> context.failed().accept(new IOException("scavenging failed", cause)));
    // The first poll may have called wake() before the loop field was set. Such a call has no
    // effect, so repeat it.
    scavenger.wake();
    return scavenger;
  }

  /** Makes the event loop check the log for a new scavenge. This method is thread-safe. */
  public void wake() {
    Loops.Loop current = loop;
    if (current != null) {
      current.wake();
    }
  }

  /** Stops the scavenger. A segment that is being rewritten is left unchanged. */
  public void stop() {
    throttle.stop();
    Loops.Loop current = loop;
    if (current != null) {
      current.stop();
    }
  }

  /** Returns the current status. This method is thread-safe. */
  public ScavengeStatus status() {
    return status;
  }

  /** Returns the last log entry that a scavenge has processed, or 0. This method is thread-safe. */
  public long lastCleanedEntry(ScavengePoint point) {
    ScavengeProgress current = progress;
    return current.scavengeId().equals(point.id()) ? current.entry() : 0;
  }

  /**
   * Returns whether the scavenge that starts at the given point is still unfinished on this node.
   * This method is thread-safe.
   */
  boolean isRunning(ScavengePoint point) {
    return point.revision() >= 0 && !point.stopped() && !point.id().equals(ended);
  }

  @Override
  public long poll(long nowNanos) {
    for (Runnable next = outcomes.poll(); next != null; next = outcomes.poll()) {
      next.run();
    }
    return Math.min(context.history().poll(nowNanos, this::wake), work(nowNanos));
  }

  private long work(long now) {
    ScavengePoint point = context.heads().scavenges().latest();
    if (working || point.revision() < 0) {
      return IDLE;
    }
    if (!point.id().equals(progress.scavengeId())) {
      begin(point);
    }
    if (point.stopped()) {
      end(ScavengeStatus.State.STOPPED);
      return IDLE;
    }
    if (now < notBefore) {
      return notBefore;
    }
    try {
      if (pointEntry == UNKNOWN) {
        pointEntry = entryOf(point);
      }
      FullSegment next = next();
      if (next != null) {
        rewrite(next);
        return IDLE;
      }
      if (mustSeal()) {
        seal();
        return IDLE;
      }
      end(ScavengeStatus.State.COMPLETED);
      notBefore = now + config.retry().toNanos();
      return progress.entry() < pointEntry ? notBefore : IDLE;
    } catch (IOException | UncheckedIOException | IllegalStateException e) {
      working = false;
      return retryLater(e);
    }
  }

  private void begin(ScavengePoint point) {
    if (!progress.ended()) {
      context.history().recordEnd(progress, "Interrupted");
    }
    progress = ScavengeProgress.started(point.id());
    pointEntry = UNKNOWN;
    notBefore = Long.MIN_VALUE;
    clearPending();
    done = 0;
    save();
    if (!point.stopped()) {
      context.history().recordStart(point.id());
      LOG.info("scavenge {} started", text(point.id()));
    }
    publishStatus(ScavengeStatus.State.RUNNING, "");
  }

  private void end(ScavengeStatus.State finalState) {
    if (!progress.ended()) {
      progress = progress.end();
      save();
      boolean completed = finalState == ScavengeStatus.State.COMPLETED;
      context.history().recordEnd(progress, completed ? "Success" : "Stopped");
      LOG.info(
          "scavenge {} ended: {}, {} bytes freed",
          text(progress.scavengeId()),
          completed ? "success" : "stopped",
          progress.saved());
    }
    ended = progress.scavengeId();
    publishStatus(finalState, "");
  }

  /** Returns the index of the log entry that contains a scavenge point. */
  private long entryOf(ScavengePoint point) throws IOException {
    IndexView view = context.index().view();
    return view.segmentAt(point.position()).locations(point.position(), 1).entry(point.position());
  }

  /**
   * Returns the next full segment that starts at or before the scavenge point, or null if there is
   * none. The segment files are listed again only if a segment may have filled up since the last
   * listing.
   */
  private @Nullable FullSegment next() throws IOException {
    long full = context.log().lastFull();
    boolean hasNewSegments = progress.entry() < pointEntry && full > listed;
    if (pending.isEmpty() && (hasNewSegments || listed == UNKNOWN)) {
      list();
      listed = full;
    }
    return pending.poll();
  }

  private void list() throws IOException {
    done = 0;
    for (FullSegment segment : context.log().segments()) {
      if (segment.firstIndex() > progress.entry() && segment.firstIndex() <= pointEntry) {
        pending.add(segment);
      } else if (segment.firstIndex() > 0 && segment.firstIndex() <= pointEntry) {
        done++;
      }
    }
  }

  private void clearPending() {
    pending.clear();
    listed = UNKNOWN;
  }

  private boolean mustSeal() throws IOException {
    var active = new ActiveSegment(progress.entry() + 1, pointEntry);
    if (progress.ended() || !active.hasErasure(context.index().view())) {
      return false;
    }
    try (SegmentCleaner cleaner = newCleaner(active.firstEntry())) {
      return active.hasRemovedEvent(context.reader(), cleaner);
    }
  }

  private void seal() {
    working = true;
    context
        .log()
        .sealThrough(pointEntry)
        .whenComplete((_, failure) -> {
          outcomes.add(() -> {
            working = false;
            if (failure == null) {
              notBefore = clock.nanoTime() + APPLY_DELAY_NANOS;
            } else {
              retryLater(failure);
            }
          });
          wake();
        });
  }

  private SegmentCleaner newCleaner(long firstEntry) throws IOException {
    MemoryPool pool = context.index().account().pool(Purpose.EVENT_CALLS);
    return new SegmentCleaner(context.index().view(), context.heads(), throttle, firstEntry, pool);
  }

  private void rewrite(FullSegment segment) throws IOException {
    working = true;
    publishStatus(state(), "");
    long startNanos = clock.nanoTime();
    SegmentCleaner cleaner = newCleaner(segment.firstIndex());
    CompletableFuture<Long> rewritten;
    try (cleaner) {
      rewritten = context.log().start(segment.number(), cleaner);
    }
    rewritten.whenComplete((bytes, failure) -> {
      outcomes.add(() -> {
        working = false;
        if (failure == null) {
          onRewritten(segment, cleaner.changed(), segment.bytes() - bytes, startNanos);
        } else {
          retryLater(failure);
        }
      });
      wake();
    });
  }

  private void onRewritten(FullSegment segment, boolean changed, long saved, long startNanos) {
    if (changed) {
      context.index().evictRecent(segment.lastIndex());
    }
    progress = progress.with(segment.lastIndex(), saved, clock.nanoTime() - startNanos);
    done++;
    save();
    publishStatus(state(), "");
  }

  private ScavengeStatus.State state() {
    return progress.ended() ? ScavengeStatus.State.COMPLETED : ScavengeStatus.State.RUNNING;
  }

  /**
   * Schedules a retry after a failure, such as a full disk, a corrupt segment, or another rewrite
   * in progress.
   */
  private long retryLater(Throwable failure) {
    String reason = String.valueOf(failure.getMessage());
    if (!status.problem().equals(reason)) {
      LOG.warn("the scavenge is paused: {}", reason);
    }
    clearPending();
    notBefore = clock.nanoTime() + config.retry().toNanos();
    status = status.withProblem(reason);
    return notBefore;
  }

  private void publishStatus(ScavengeStatus.State state, String problem) {
    status =
        new ScavengeStatus(
            text(progress.scavengeId()),
            state,
            done + pending.size() + (working ? 1 : 0),
            done,
            progress.saved(),
            Duration.ofNanos(progress.nanos()),
            problem);
  }

  private void save() {
    try {
      progress.save(context.world().disk(), context.failed());
    } catch (IOException e) {
      // This only costs time: after a restart, the scavenger rereads more segments.
      LOG.warn("the progress of the scavenge could not be saved: {}", e.getMessage());
    }
  }

  static String text(EventId id) {
    return new UUID(id.high(), id.low()).toString();
  }
}
