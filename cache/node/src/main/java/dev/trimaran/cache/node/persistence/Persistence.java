package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.LogGrowth;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cache on disk: writes the append log and, in the background, snapshots; reads both at
 * the start. All methods belong to the cache's loop.
 */
public final class Persistence {

  private static final Logger LOG = LoggerFactory.getLogger(Persistence.class);

  /**
   * Below this much free space writes are refused. It is for the requests until the next check, and
   * for keys that expire meanwhile.
   */
  private static final long RESERVE_BYTES = 64L << 20;

  private final Disk disk;
  private final SnapshotSource source;
  private final Clock clock;
  private final AppendLog log;
  private final SnapshotRun run;
  private final ObsoleteFiles obsoleteFiles;
  private final SnapshotSchedule schedule = new SnapshotSchedule();
  private Durability durability;
  private long generation;
  private long highest;
  private long snapshot;
  private long startedMs;
  private long changesAtStart;
  private boolean hasBase = true;
  private int flushes;
  private boolean full;
  private long earlierBytes;
  private SnapshotStats saved;
  private Runnable onSaved = () -> {};

  /** The dependencies of the persistence: the loop of its cache, the clock, and two callbacks. */
  public record PersistenceContext(
      Executor loop, Clock clock, Consumer<Throwable> onFailure, Runnable onProgress) {}

  /**
   * @param context {@code onFailure} is called when the log cannot be written, and must stop the
   *     node; {@code onProgress} when {@link #durable} has grown
   */
  public Persistence(
      Disk disk, Durability durability, SnapshotSource source, PersistenceContext context) {
    this.disk = disk;
    this.durability = durability;
    this.source = source;
    this.clock = context.clock();
    this.log =
        new AppendLog(
            disk,
            durability.sync(),
            context.loop(),
            context.onFailure()::accept,
            context.onProgress());
    this.run = new SnapshotRun(disk, source, context.loop(), clock, new Outcome());
    this.saved = SnapshotStats.nothing(clock.currentTimeMillis(), 0, 0);
    this.obsoleteFiles = new ObsoleteFiles(disk);
  }

  /**
   * Replays the stored files, and begins to log. Blocks; the first call, and made once.
   *
   * @throws IOException when what is stored is damaged or of another release, or the disk fails
   */
  public void start(Replayer replayer) throws IOException {
    long began = clock.nanoTime();
    Recovery.Recovered found = Recovery.read(disk, replayer);
    generation = found.generation();
    highest = found.highest();
    obsoleteFiles.delete(found.obsolete());
    if (generation > 0) {
      LOG.info(
          "restored generation {}: replayed {} logged requests in {} ms",
          generation,
          found.requests(),
          (clock.nanoTime() - began) / 1_000_000);
    }
    snapshot = found.snapshot();
    boolean ofRedis = RedisFile.read(disk, generation == 0, replayer, clock.currentTimeMillis());
    saved =
        SnapshotStats.nothing(clock.currentTimeMillis(), source.changes(), found.snapshotBytes());
    if (durability.appendOnly() && !ofRedis) {
      continueLog(found);
    } else if (durability.appendOnly() || found.log() != null) {
      // Without a new snapshot the next start would replay this log over later changes.
      snapshot();
    }
  }

  /** Replays the stored files, with all changes so far. Blocks. */
  public void read(Replayer replayer) throws IOException {
    log.flush();
    Recovery.read(disk, replayer);
  }

  private void continueLog(Recovery.Recovered found) throws IOException {
    Recovery.Log last = found.log();
    earlierBytes = found.logBytes();
    log.rewriteUnsynced(found.logs());
    if (last != null && !last.sealed()) {
      earlierBytes -= last.end();
      log.resume(last);
      return;
    }
    long before =
        last != null
            ? last.generation()
            : generation > 0 ? Layout.afterSnapshot(generation) : Layout.FROM_NOTHING;
    generation = ++highest;
    log.begin(generation, before, clock.currentTimeMillis());
  }

  /** Logs a request, if a log is kept. */
  public void append(long nowMs, int database, Arguments request) {
    if (log.isOpen()) {
      log.append(nowMs, database, request);
    }
  }

  /** Logs a record of a cluster, if a log is kept. */
  public void appendRecord(byte[] record, int offset, int length) {
    if (log.isOpen()) {
      log.appendRecord(record, offset, length);
    }
  }

  /** A transaction or a script begins. */
  public void beginUnit() {
    log.mark();
  }

  /** Forgets the requests of a script that the end of the process cuts short. */
  public void dropUnit() {
    log.rewind();
  }

  /** Whether replies that were written before {@link #beginUnit} must wait for the log. */
  public boolean holdsReplies() {
    return log.isOpen() && log.isAwaited();
  }

  /** An entry may be about to change. Call this before the change while {@link #isWalking}. */
  public void changing(Keyspace keys, byte[] key, int offset, int length) {
    run.changing(keys, key, offset, length);
  }

  /** Whether {@link #changing} must be called. */
  public boolean isWalking() {
    return run.isWalking();
  }

  /** A whole database was emptied or exchanged: a running snapshot begins again. */
  public void databasesReplaced() {
    run.databasesReplaced();
  }

  /**
   * Writes the requests that were logged.
   *
   * @return whether replies may be sent now; else once {@link #durable} has reached what {@link
   *     #appended} is now
   */
  public boolean settle() {
    run.settle();
    return !log.isOpen() || log.settle();
  }

  /** Requests logged so far. */
  public long appended() {
    return log.appended();
  }

  /** How many of them are as safe as the sync policy promises. */
  public long durable() {
    return log.durable();
  }

  public SnapshotStats saved() {
    return saved;
  }

  /** The file of the last good snapshot; Redis's name for it while there is none. */
  public String snapshotName() {
    return snapshot == 0 ? RedisFile.NAME : Layout.snapshot(snapshot);
  }

  /** Whether a snapshot is being written. */
  public boolean isSaving() {
    return run.isActive();
  }

  /** When the running snapshot began, in milliseconds since the epoch. */
  public long savingSinceMs() {
    return startedMs;
  }

  /**
   * Turns the append log on or off. A new log begins together with a snapshot, after the running
   * one if there is one.
   */
  public void appendOnly(boolean on) {
    durability = new Durability(on, durability.sync(), durability.savePoints());
    beginLog();
    if (!on) {
      endLog(() -> {});
    }
  }

  /**
   * Whether the last {@link #appendOnly} is not complete: the first snapshot of the log, or the
   * last sync, is still running.
   */
  public boolean isSwitching() {
    return flushes > 0 || durability.appendOnly() && !(log.isOpen() && hasBase);
  }

  /** Whether changes are logged. */
  public boolean isLogging() {
    return log.isOpen();
  }

  private void beginLog() {
    if (durability.appendOnly() && !log.isOpen() && !run.isActive()) {
      snapshot();
    }
  }

  private void endLog(Runnable then) {
    if (log.isOpen()) {
      flushes++;
      log.end(
          clock.currentTimeMillis(),
          () -> {
            flushes--;
            then.run();
            onSaved.run();
          });
    }
  }

  /** Figures of all logs since the last good snapshot together. */
  public LogState log() {
    LogState now = log.state();
    return new LogState(earlierBytes + now.bytes(), now.waitingBytes(), now.isSyncing());
  }

  public Progress progress() {
    return run.progress();
  }

  public Durability durability() {
    return durability;
  }

  public void sync(SyncPolicy policy) {
    durability = new Durability(durability.appendOnly(), policy, durability.savePoints());
    log.policy(policy);
  }

  public void savePoints(List<SavePoint> points) {
    durability = new Durability(durability.appendOnly(), durability.sync(), points);
  }

  /**
   * Begins a snapshot of the present state, and with it a new log. Returns false if one is running.
   */
  public boolean snapshot() {
    if (run.isActive()) {
      return false;
    }
    long now = clock.currentTimeMillis();
    startedMs = now;
    changesAtStart = source.changes();
    try {
      generation = ++highest;
      if (durability.appendOnly()) {
        hasBase = hasBase && log.isOpen();
        LogState last = log.state();
        long ended = hasBase ? last.bytes() + last.waitingBytes() : 0;
        log.begin(generation, hasBase ? log.generation() : Layout.WITH_SNAPSHOT, now);
        earlierBytes += ended;
      }
      run.begin(new SnapshotFile.Generation(generation, now));
      return true;
    } catch (IOException e) {
      failed(e);
      return true;
    }
  }

  /** Sets how long the log may become before a snapshot begins. */
  public void growth(LogGrowth limit) {
    schedule.growth(limit);
  }

  /** Whether there are save points, and the last snapshot has failed. */
  public boolean isFailing() {
    return saved.failedMs() != 0 && !durability.savePoints().isEmpty();
  }

  /** Whether the disk is almost full, so that the log may soon have no room. */
  public boolean isAlmostFull() {
    return full && log.isOpen();
  }

  /** Whether the disk is full, so that logged requests wait in memory. */
  public boolean isFull() {
    return log.isFull();
  }

  private void lookForRoom() {
    try {
      boolean before = full;
      full = disk.usableBytes() < RESERVE_BYTES;
      if (full && !before && log.isOpen()) {
        LOG.error("the disk is almost full: writes are rejected until space is freed");
      }
    } catch (IOException e) {
      LOG.warn("cannot determine the free disk space", e);
    }
  }

  /** Whether anything has changed since the last good snapshot began, or since the start. */
  public boolean hasChanged() {
    return source.changes() != saved.changes();
  }

  /** Whether the end of the process would lose changes that the configuration wants to keep. */
  public boolean isBehind() {
    boolean isLogged = log.isOpen() && hasBase;
    boolean isKept = durability.appendOnly() || !durability.savePoints().isEmpty();
    return isKept && !isLogged && hasChanged();
  }

  /**
   * Syncs the log, checks the free space, and begins a snapshot if one is due. Call this once a
   * second.
   */
  public void everySecond() {
    log.everySecond();
    lookForRoom();
    long now = clock.currentTimeMillis();
    if (run.isActive() || !SnapshotSchedule.mayTry(saved, now)) {
      return;
    }
    beginLog();
    long changes = source.changes() - saved.changes();
    if (isFailing()
        || schedule.isDue(durability.savePoints(), saved, now, changes)
        || log.isOpen() && schedule.isLong(saved, log().bytes())) {
      snapshot();
    }
  }

  /** Writes and syncs the log, and ends. {@code done} is called on any thread. */
  public void close(Runnable done, Consumer<Throwable> onFailure) {
    run.abandon("the node is shutting down");
    log.close(failure -> {
      if (failure != null) {
        onFailure.accept(failure);
      }
      done.run();
    });
  }

  /** Handles the end of a snapshot. */
  private final class Outcome implements SnapshotRun.Listener {

    @Override
    public void overtaken() {
      snapshot();
    }

    @Override
    public void ended(@Nullable IOException failure) {
      if (failure == null) {
        succeeded();
      } else {
        failed(failure);
      }
      onSaved.run();
      if (failure == null) {
        beginLog();
      }
    }
  }

  /** Sets what runs, on the loop, when a snapshot has succeeded or failed, or a log has ended. */
  public void whenSaved(Runnable listener) {
    onSaved = listener;
  }

  private void succeeded() {
    long now = clock.currentTimeMillis();
    saved = saved.well(startedMs, changesAtStart, now, run.bytes());
    hasBase = true;
    earlierBytes = 0;
    snapshot = generation;
    LOG.info("snapshot of generation {} took {} ms", generation, now - startedMs);
    long complete = generation;
    log.afterStart(() -> obsoleteFiles.before(complete));
  }

  private void failed(IOException e) {
    LOG.error("a snapshot failed; previously persisted data is not affected", e);
    saved = saved.badly(clock.currentTimeMillis());
    if (!hasBase) {
      long abandoned = generation;
      endLog(() -> obsoleteFiles.delete(Layout.log(abandoned)));
    }
  }
}
