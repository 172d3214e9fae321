package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.LogGrowth;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the cache: writes the append-only log, writes snapshots in the background, and reads
 * both at startup. Each snapshot starts a new set of files, and the sequence number of that set is
 * called its <em>generation</em>. When the log is turned on, the data that already exists is saved
 * in a <em>base snapshot</em>. This class is not thread-safe, and only the cache's event loop may
 * start disk operations.
 */
public final class Persistence {

  private static final Logger LOG = LoggerFactory.getLogger(Persistence.class);

  private final Disk disk;
  private final SnapshotSource source;
  private final Clock clock;
  private final AppendLog log;
  private final WriteBuffers buffers;
  private final FileHistory history;
  private final FreeSpace freeSpace;
  private final SnapshotRun run;
  private final ObsoleteFiles obsoleteFiles;
  private final SnapshotSchedule schedule;
  private Durability durability;
  private long generation;
  private long highest;
  private long snapshot;
  private long startedMs;
  private long changesAtStart;
  private boolean hasBase = true;
  private int flushes;

  private boolean snapshotLackedSpace;
  private long earlierBytes;
  private SnapshotStats saved;
  private Runnable onSaved = () -> {};
  private boolean imported;
  private boolean skipsUnsupported;
  private boolean isSnapshotRequested;

  /** Set when {@link #close} begins. Timers and callbacks still run, but must start no files. */
  private boolean isClosed;

  /** Whether {@link #saveReplicas} has started the latest snapshot, so that no client awaits it. */
  private boolean isForReplicas;

  /**
   * The number of cluster records so far, at the start of the running snapshot, and in the last
   * successful snapshot. A record can change a replica's epoch or completeness without changing a
   * key.
   */
  private long records;

  private long recordsAtStart;
  private long savedRecords;

  /**
   * Creates the persistence layer.
   *
   * @param context the dependencies. Its {@code onFailure} callback is called if the log cannot be
   *     written, and must stop the node. Its {@code onProgress} callback is called when {@link
   *     #durable} increases
   */
  public Persistence(
      Disk disk, Durability durability, SnapshotSource source, PersistenceContext context) {
    this.disk = disk;
    this.durability = durability;
    this.source = source;
    this.history = new FileHistory(disk);
    this.freeSpace = new FreeSpace(disk);
    this.clock = context.clock();
    this.schedule = new SnapshotSchedule(clock);
    this.log = new AppendLog(disk, durability.sync(), context);
    this.buffers = context.buffers();
    this.run = new SnapshotRun(disk, source, context, new Outcome());
    this.saved = SnapshotStats.initial(clock.currentTimeMillis(), 0, 0);
    this.obsoleteFiles = new ObsoleteFiles(disk, new AbandonedFiles(disk));
  }

  /** Sets whether {@link #start} leaves out imported data that the cache cannot store. */
  public void skipUnsupportedImports(boolean skips) {
    skipsUnsupported = skips;
  }

  /**
   * Replays the stored files and starts logging. This method blocks until the files have been read.
   * It must be called once, before any other method.
   *
   * @throws IOException if a file is corrupt or has an unsupported format, or the disk fails
   */
  public void start(Replayer replayer) throws IOException {
    long startNanos = clock.nanoTime();
    Recovery.announce(disk, "loading");
    Recovery.Recovered found = Recovery.read(disk, replayer);
    generation = found.generation();
    highest = found.highest();
    obsoleteFiles.abandoned().load();
    history.loaded(found, durability);
    obsoleteFiles.delete(found.obsolete());
    if (generation > 0) {
      LOG.info(
          "restored generation {}: replayed {} logged requests in {} ms",
          generation,
          found.requests(),
          (clock.nanoTime() - startNanos) / 1_000_000);
    }
    snapshot = found.snapshot();
    // A file that was imported once must not come back in place of discarded files.
    boolean isDiscarded = generation == 0 && new DamagedFiles(disk).exist();
    imported =
        new ImportFiles(disk, durability.appendOnly(), skipsUnsupported)
            .read(generation == 0 && !isDiscarded, replayer, clock.currentTimeMillis());
    // Imported data is in none of the cache's own files, so it counts as unsaved changes.
    saved =
        SnapshotStats.initial(
            clock.currentTimeMillis(), imported ? 0 : source.changes(), found.snapshotBytes());
    schedule.loaded();
    boolean savesImport =
        imported && !durability.savePoints().isEmpty() && !source.postponesSnapshots();
    if (durability.appendOnly() && !imported) {
      continueLog(found);
    } else if (durability.appendOnly() || savesImport || found.log() != null || isDiscarded) {
      // Either the data was imported and is in none of the cache's own files, or a log exists but
      // logging is now off. In the second case, the snapshot supersedes the log, so that the next
      // startup does not replay it. After a discard, it keeps the next startup from importing.
      snapshot();
    }
  }

  /**
   * Flushes the log and then replays the stored files, which include all changes so far. This
   * method blocks until the replay is complete.
   */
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

  /** Appends a request to the log, if logging is enabled. */
  public void append(long nowMs, int database, Arguments request) {
    if (log.isOpen()) {
      log.append(nowMs, database, request);
    }
  }

  /** Appends a cache cluster's replication record to the log, if logging is enabled. */
  public void appendRecord(byte[] record, int offset, int length) {
    records++;
    if (log.isOpen()) {
      log.appendRecord(record, offset, length);
    }
  }

  /** Marks the start of a transaction or script. */
  public void beginUnit() {
    log.mark();
  }

  /**
   * Discards the requests that were appended since {@link #beginUnit}. Called when a shutdown
   * aborts a script.
   */
  public void dropUnit() {
    log.rewind();
  }

  /**
   * Returns whether any reply is still waiting for the sync of a request that was appended before
   * the last call to {@link #beginUnit}.
   */
  public boolean holdsReplies() {
    return log.isOpen() && log.hasWaitingReplies();
  }

  /**
   * Lets a running snapshot save an entry before the entry changes. While {@link #isWalking} is
   * true, this method must be called before every change.
   */
  public void changing(Keyspace keys, byte[] key, int offset, int length) {
    run.changing(keys, key, offset, length);
  }

  /**
   * Returns whether a snapshot is scanning the keys. During the scan, {@link #changing} must be
   * called before every change.
   */
  public boolean isWalking() {
    return run.isWalking();
  }

  /**
   * Signals that a whole database was cleared ({@code FLUSHDB}) or swapped ({@code SWAPDB}). A
   * running snapshot is then restarted.
   */
  public void databasesReplaced() {
    run.databasesReplaced();
  }

  /**
   * Starts writing the appended requests.
   *
   * @return true if replies may be sent now, or false if they must wait until {@link #durable}
   *     reaches the current value of {@link #appended}
   */
  public boolean settle() {
    run.settle();
    return !log.isOpen() || log.settle();
  }

  /** Returns whether replies may be sent now. Unlike {@link #settle}, it starts no write. */
  public boolean isSettled() {
    return !log.isOpen() || log.isSettled();
  }

  /** Returns whether {@link #settle} would start writing to the log. */
  public boolean canStartWrite() {
    return log.isOpen() && log.canStartWrite();
  }

  /** Returns the number of requests appended so far. */
  public long appended() {
    return log.appended();
  }

  /** Returns the number of appended requests that are as durable as the sync policy requires. */
  public long durable() {
    return log.durable();
  }

  /**
   * Returns a test of whether the requests appended so far would survive a power failure,
   * regardless of the sync policy. Each failed test starts a sync, unless one is running.
   */
  public BooleanSupplier syncBarrier() {
    long requests = log.appended();
    return () -> log.isOpen() && hasBase && log.ensureSynced(requests);
  }

  /** Returns a test of whether the cluster records so far are on disk, if any are meant to be. */
  public BooleanSupplier saveBarrier() {
    long count = records;
    BooleanSupplier isSynced = syncBarrier();
    // With this policy, an acknowledgement already waits for the sync.
    boolean syncsAlways = log.isOpen() && hasBase && durability.sync() == SyncPolicy.ALWAYS;
    return () -> syncsAlways || !isConfigured() || savedRecords >= count || isSynced.getAsBoolean();
  }

  /** Starts a snapshot for {@link #saveBarrier}. Any other snapshot replaces it. */
  public void saveReplicas() {
    if (!durability.appendOnly() && !run.isActive() && schedule.mayTry(saved)) {
      LOG.info("this node has received replicas: starting a snapshot");
      isForReplicas = snapshot();
    }
  }

  /** Cancels the running snapshot if {@link #saveReplicas} has started it. */
  public void cancelReplicaSave() {
    if (isForReplicas) {
      isForReplicas = false;
      run.cancel();
    }
  }

  private boolean isConfigured() {
    return durability.appendOnly() || !durability.savePoints().isEmpty();
  }

  public SnapshotStats saved() {
    return saved;
  }

  /**
   * Returns the file name of the last successful snapshot, or {@code dump.rdb} if there is none.
   */
  public String snapshotName() {
    return snapshot == 0 ? ImportFiles.NAME : Layout.snapshot(snapshot);
  }

  /** Returns whether a snapshot is being written. */
  public boolean isSaving() {
    return run.isActive();
  }

  /** Returns for how many milliseconds the running snapshot has run. */
  public long savingMs() {
    return schedule.runningMs();
  }

  /**
   * Turns the append-only log on or off. A new log starts together with a base snapshot, after any
   * running snapshot has finished.
   */
  public void appendOnly(boolean on) {
    durability = new Durability(on, durability.sync(), durability.savePoints());
    history.configured(durability, on || log.isOpen());
    beginLog();
    if (!on) {
      endLog(() -> {});
    }
  }

  /**
   * Returns whether the last {@link #appendOnly} call is still in progress, because the new log's
   * base snapshot or the old log's final sync has not finished.
   */
  public boolean isSwitching() {
    return flushes > 0 || durability.appendOnly() && !(log.isOpen() && hasBase);
  }

  /** Returns whether changes are being logged. */
  public boolean isLogging() {
    return log.isOpen();
  }

  private void beginLog() {
    if (durability.appendOnly() && !log.isOpen() && !run.isActive()) {
      snapshot();
    }
  }

  private void endLog(Runnable callback) {
    if (log.isOpen()) {
      flushes++;
      log.end(
          clock.currentTimeMillis(),
          () -> {
            flushes--;
            callback.run();
            onSaved.run();
          });
    }
  }

  /** Returns the combined statistics of all logs since the last successful snapshot. */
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
    history.configured(durability, durability.appendOnly());
    log.policy(policy);
  }

  public void savePoints(List<SavePoint> points) {
    durability = new Durability(durability.appendOnly(), durability.sync(), points);
  }

  /**
   * Starts a snapshot of the current state. If the append-only log is enabled, also starts a new
   * log file. Returns false if a snapshot is already running, or after {@link #close}.
   */
  public boolean snapshot() {
    cancelReplicaSave();
    if (isClosed || run.isActive()) {
      return false;
    }
    long now = clock.currentTimeMillis();
    startedMs = now;
    schedule.started();
    changesAtStart = source.changes();
    recordsAtStart = records;
    isSnapshotRequested = false;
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

  /** Sets how large the log may grow before a snapshot starts automatically. */
  public void growth(LogGrowth limit) {
    schedule.growth(limit);
  }

  /** Returns whether the last snapshot failed, and a {@code save} rule or a new log needs it. */
  public boolean isFailing() {
    return saved.failedMs() != 0
        && (!durability.savePoints().isEmpty() || (durability.appendOnly() && !hasBase));
  }

  /** Returns whether logging is enabled and the disk is almost full. */
  public boolean isAlmostFull() {
    return freeSpace.isLow() && log.isOpen();
  }

  /** Returns whether the disk is full, so that logged requests are being held in memory. */
  public boolean isFull() {
    return log.isFull();
  }

  public WriteBuffers buffers() {
    return buffers;
  }

  /** Returns whether the sync policy allows acknowledging the first {@code requests} requests. */
  public boolean isLogged(long requests) {
    return log.isLogged(requests);
  }

  /** Returns whether the last snapshot that failed did so because the disk was full. */
  public boolean snapshotLackedSpace() {
    return snapshotLackedSpace;
  }

  /**
   * Returns whether anything has changed since the last successful snapshot started, or since
   * startup.
   */
  public boolean hasChanged() {
    return source.changes() != saved.changes() || records != savedRecords;
  }

  /**
   * Returns whether exiting now would lose changes that should be persisted according to the
   * configuration.
   */
  public boolean hasUnsavedChanges() {
    boolean isLogged = log.isOpen() && hasBase;
    return isConfigured() && !isLogged && hasChanged();
  }

  /**
   * Syncs the log, checks the free disk space, and starts a snapshot if one is due. This method
   * must be called once per second.
   */
  public void everySecond() {
    log.everySecond();
    freeSpace.check(log.isOpen());
    // Each attempt on a full disk would open another log file.
    if (run.isActive() || log.isFull() || !schedule.mayTry(saved)) {
      return;
    }
    beginLog();
    long changes = source.changes() - saved.changes();
    if (isFailing()
        || isSnapshotRequested
        || !source.postponesSnapshots()
            && (schedule.isDue(durability.savePoints(), changes)
                || log.isOpen() && schedule.isLogTooLarge(saved, log().bytes()))) {
      snapshot();
    }
  }

  /** Returns whether data files exist, or the current configuration will create some. */
  public boolean mayHaveData() {
    return highest > 0 || imported || isConfigured();
  }

  public FileHistory history() {
    return history;
  }

  /**
   * Starts a new generation. Once its snapshot is complete, the existing files move to a
   * subdirectory instead of being deleted.
   *
   * @return the path of the subdirectory, or null if there are no files
   */
  public @Nullable String setAside() {
    if (highest == 0) {
      return null;
    }
    String directory = obsoleteFiles.abandoned().preserveBelow(highest + 1);
    isSnapshotRequested = !snapshot();
    return directory;
  }

  /** Writes, syncs and closes the log. {@code done} may be called on any thread. */
  public void close(Runnable done, Consumer<Throwable> onFailure) {
    isClosed = true;
    run.abandon("the node is shutting down");
    boolean isSaved = highest > 0 && ((log.isOpen() && hasBase) || !hasChanged());
    log.close(failure -> {
      if (failure != null) {
        onFailure.accept(failure);
      }
      if (failure == null && isSaved) {
        history.stoppedCleanly(done);
      } else {
        done.run();
      }
    });
  }

  /** Handles the end of a snapshot. */
  private final class Outcome implements SnapshotRun.Listener {

    @Override
    public void invalidated() {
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

  /**
   * Sets the callback that runs on the event loop when a snapshot succeeds or fails, or when the
   * log has been turned off and is durable.
   */
  public void whenSaved(Runnable listener) {
    onSaved = listener;
  }

  private void succeeded() {
    schedule.succeeded();
    saved = saved.succeeded(startedMs, changesAtStart, schedule.runningMs(), run.bytes());
    savedRecords = recordsAtStart;
    hasBase = true;
    earlierBytes = 0;
    snapshot = generation;
    LOG.info("snapshot of generation {} took {} ms", generation, saved.tookMs());
    long complete = generation;
    log.afterRecoverySteps(() -> obsoleteFiles.deleteBefore(complete));
  }

  private void failed(IOException e) {
    if (isClosed) {
      LOG.info("the running snapshot was canceled, because the node is shutting down");
    } else {
      LOG.error("a snapshot failed; previously persisted data is not affected", e);
    }
    schedule.failed();
    saved = saved.failed(clock.currentTimeMillis());
    snapshotLackedSpace = e instanceof DiskFullException;
    if (!hasBase) {
      long abandoned = generation;
      endLog(() -> obsoleteFiles.delete(Layout.log(abandoned)));
    }
  }
}
