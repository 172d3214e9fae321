package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.cluster.replication.StoredRecords;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.cache.node.persistence.Layout.FileHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the cache's append-only log. The log is a sequence of files, and each file's sequence
 * number is called its <em>generation</em>. Disk operations are grouped into <em>steps</em>, which
 * run one at a time. With {@link SyncPolicy#ALWAYS}, a step is a write followed by a sync. All
 * requests that are appended while one step is running are written together by the next step, so
 * they share a sync (group commit).
 *
 * <p>A finished file is <em>sealed</em>: a final frame (a checksummed block) marks it as complete.
 * Nothing is written to a file until all earlier files are sealed and durable, so only the last
 * file can be unsealed.
 *
 * <p>A step that fails because the disk is full is retried every second, and its requests stay in
 * memory until it succeeds. All methods and I/O callbacks run on the cache's event loop.
 */
final class AppendLog {

  private final Disk disk;
  private final ArrayDeque<Batch> free = new ArrayDeque<>();
  private final Steps steps;
  private final WriteBuffers buffers;
  private SyncPolicy policy;
  private @Nullable LogFile file;
  private long generation;
  private Batch currentBatch = new Batch();

  /** The number of pending steps that operate on the log files found at startup. */
  private int pendingRecoverySteps;

  private long lastTimeMs;
  private long firstTimeMs;

  /** The end offset of all submitted writes. Invariant: durablePosition <= position. */
  private long position;

  private long durablePosition;
  private boolean syncing;
  private boolean dirty;

  /** The number of requests appended so far. Invariant: 0 <= durable <= appended. */
  private long appended;

  private long durable;
  private long marked;

  /** The number of requests that the last sync of {@link #ensureSynced} has covered. */
  private long syncedOnRequest;

  private boolean isSyncRequested;

  /**
   * Creates the log writer.
   *
   * @param context its {@code onFailure} is called if the disk fails, after which nothing more is
   *     written. Its {@code onProgress} is called when {@link #durable} may have increased, or the
   *     disk has become full.
   */
  AppendLog(Disk disk, SyncPolicy policy, PersistenceContext context) {
    this.disk = disk;
    this.policy = policy;
    buffers = context.buffers();
    steps =
        new Steps(
            context.loop(), this::takeBatch, context.onFailure()::accept, context.onProgress());
  }

  /** Returns whether a log file is open. */
  boolean isOpen() {
    return file != null;
  }

  /** Returns whether the disk is full, so that requests are being held in memory. */
  boolean isFull() {
    return steps.isFull();
  }

  /** Returns whether the sync policy allows acknowledging the first {@code requests} requests. */
  boolean isLogged(long requests) {
    return durable >= requests || (policy != SyncPolicy.ALWAYS && !isFull());
  }

  void policy(SyncPolicy next) {
    policy = next;
  }

  long generation() {
    return generation;
  }

  LogState state() {
    return new LogState(position, currentBatch.isEmpty() ? 0 : currentBatch.length(), syncing);
  }

  /**
   * Returns the number of requests appended so far. A call to {@link #rewriteUnsynced} also adds
   * one to this number, so that replies can wait for the rewrite as they would for a request.
   */
  long appended() {
    return appended;
  }

  /**
   * Returns the number of requests that are durable enough to acknowledge under the sync policy.
   */
  long durable() {
    return durable;
  }

  /**
   * Makes the log files that were read at startup durable. They may not be durable yet, because the
   * previous process may have been killed during a sync, or may have stopped because a sync failed.
   * Syncing again is not enough: after a failed sync, a second sync can succeed without storing
   * anything. This method therefore rewrites all data that is not known to be durable.
   *
   * <p>The rewrite is counted in {@link #appended}. A reply that must wait until the log is durable
   * therefore also waits for the rewrite. Call this method before {@link #resume} and {@link
   * #begin}.
   */
  void rewriteUnsynced(List<Recovery.Log> found) {
    if (found.isEmpty()) {
      return;
    }
    for (Recovery.Log each : found) {
      Steps.Action rewrite =
          completion -> {
            DiskFile read = disk.open(Layout.log(each.generation()), Disk.IoQueue.LOG);
            CombinedCompletion all = new CombinedCompletion(completion);
            read.writeAgain(each.synced(), each.end() - each.synced(), all::onPart);
            read.sync(all::onLastPart);
            read.close();
          };
      pendingRecoverySteps++;
      steps.add(null, rewrite, () -> pendingRecoverySteps--);
    }
    long upTo = ++appended;
    steps.add(null, this::syncDirectory, () -> markDurable(upTo));
    steps.runNext();
  }

  /**
   * Reopens a log file that was read at startup, so that more requests can be appended. The file is
   * truncated after its last valid frame. This method blocks while it opens the file.
   */
  void resume(Recovery.Log last) throws IOException {
    long end = last.end();
    LogFile resumed = new LogFile(disk, last.generation());
    generation = last.generation();
    file = resumed;
    position = end;
    durablePosition = last.synced();
    Steps.Action truncate =
        completion -> {
          CombinedCompletion all = new CombinedCompletion(completion);
          if (resumed.current().size() > end) {
            resumed.current().truncate(end, all::onPart);
          }
          resumed.current().sync(all::onLastPart);
        };
    pendingRecoverySteps++;
    steps.add(
        resumed,
        truncate,
        () -> {
          pendingRecoverySteps--;
          synced(resumed, end);
        });
    steps.runNext();
  }

  /**
   * Seals the current file, if any, and starts a new file for later requests. This method blocks
   * while it creates the file.
   *
   * @param continued identifies the log or snapshot that precedes the new file; see {@link
   *     Layout.FileHeader}
   */
  void begin(long generation, long continued, long nowMs) throws IOException {
    LogFile next = new LogFile(disk, generation);
    seal(nowMs, () -> {});
    FileHeader header = new FileHeader(Layout.VERSION, Layout.LOG, generation, continued, nowMs);
    Steps.Action create =
        completion -> {
          CombinedCompletion all = new CombinedCompletion(completion);
          next.current().truncate(0, all::onPart);
          next.current().write(0, header.encode(), all::onPart);
          next.current().sync(all::onLastPart);
        };
    steps.add(next, create, () -> {});
    steps.add(null, this::syncDirectory, () -> {});
    this.generation = generation;
    file = next;
    position = Layout.FILE_HEADER_BYTES;
    durablePosition = position;
    dirty = false;
    steps.runNext();
  }

  /**
   * Runs a task as soon as the pending steps no longer need the log files that were found at
   * startup. The task can then safely delete those files.
   */
  void afterRecoverySteps(Runnable task) {
    if (pendingRecoverySteps == 0) {
      task.run();
    } else {
      steps.add(null, completion -> completion.done(null), task);
    }
  }

  private void syncDirectory(Completion completion) {
    disk.syncDirectory("", Disk.IoQueue.LOG, completion);
  }

  /**
   * Seals the current file. A new file can be started later.
   *
   * @param done runs on the event loop when the whole file is durable
   */
  void end(long nowMs, Runnable done) {
    seal(nowMs, done);
    steps.runNext();
  }

  private void seal(long nowMs, Runnable done) {
    LogFile old = file;
    if (old == null) {
      return;
    }
    takeBatch();
    long at = position;
    List<ByteBuffer> frame = new Batch().frame(Layout.SEAL, nowMs, durablePosition);
    steps.add(
        old,
        completion -> write(old, at, frame, true, completion),
        () -> {
          old.close();
          done.run();
        });
    file = null;
  }

  private static void write(
      LogFile target, long at, List<ByteBuffer> frame, boolean sync, Completion completion)
      throws IOException {
    if (sync) {
      CombinedCompletion all = new CombinedCompletion(completion);
      Batch.write(frame, target.current(), at, all::onPart);
      target.current().sync(all::onLastPart);
    } else {
      Batch.write(frame, target.current(), at, completion);
    }
  }

  /** Marks the start of a transaction or script. */
  void mark() {
    currentBatch.mark();
    marked = appended;
  }

  /** Discards the requests appended since {@link #mark}. Nothing may be appended afterward. */
  void rewind() {
    int before = currentBatch.length();
    currentBatch.rewind();
    buffers.addToLog(currentBatch.length() - before);
  }

  /**
   * Returns whether any reply is still waiting for the sync of a request that was appended before
   * the last call to {@link #mark}.
   */
  boolean hasWaitingReplies() {
    return policy == SyncPolicy.ALWAYS && durable < marked;
  }

  void append(long nowMs, int database, Arguments request) {
    if (nowMs < lastTimeMs || nowMs - lastTimeMs > Integer.MAX_VALUE) {
      takeBatch(); // A time entry cannot express this jump of the clock, but a new frame can.
    }
    int before = currentBatch.length();
    if (currentBatch.isEmpty()) {
      firstTimeMs = nowMs;
      lastTimeMs = nowMs;
    } else if (nowMs > lastTimeMs) {
      currentBatch.advanceTime((int) (nowMs - lastTimeMs));
      lastTimeMs = nowMs;
    }
    currentBatch.add(database, request);
    buffers.addToLog(currentBatch.length() - before);
    appended++;
  }

  /**
   * Appends a record that a cache cluster uses to replicate a change. Unlike a request, a record
   * contains its own timestamp.
   */
  void appendRecord(byte[] record, int offset, int length) {
    int before = currentBatch.length();
    StoredRecords.write(record, offset, length, currentBatch);
    buffers.addToLog(currentBatch.length() - before);
    appended++;
  }

  /**
   * Starts writing the appended requests, unless a step is already running, and returns whether
   * their replies may be sent.
   *
   * <p>While the disk is full, replies are sent without waiting for the log. The cache rejects new
   * writes in that state, but clients may read data that would be lost in a crash.
   *
   * @return true if replies may be sent now, or false if they must wait until {@link #durable}
   *     reaches the current value of {@link #appended}
   */
  boolean settle() {
    check();
    steps.runNext();
    return isSettled();
  }

  /** Returns whether requests are unwritten, and no running step will start their write. */
  boolean canStartWrite() {
    return !currentBatch.isEmpty() && steps.isIdle();
  }

  /** Returns whether replies may be sent now. */
  boolean isSettled() {
    return isFull() || (policy == SyncPolicy.ALWAYS ? durable == appended : !buffers.isLogBehind());
  }

  /**
   * Returns whether the first {@code requests} requests are known to be synced. If not, starts a
   * sync of all appended requests, unless an earlier call has started one that is still running.
   */
  boolean ensureSynced(long requests) {
    LogFile log = file;
    if (syncedOnRequest < requests && !isSyncRequested && log != null) {
      isSyncRequested = true;
      takeBatch();
      long upTo = appended;
      long end = position;
      steps.add(
          log,
          completion -> log.current().sync(completion),
          () -> {
            isSyncRequested = false;
            syncedOnRequest = upTo;
            synced(log, end);
          });
      steps.runNext();
    }
    return syncedOnRequest >= requests;
  }

  /** Writes and syncs all appended requests, and blocks until they are durable. */
  void flush() throws IOException {
    LogFile log = file;
    if (log == null) {
      return;
    }
    takeBatch();
    steps.add(log, completion -> log.current().sync(completion), () -> {});
    steps.finish();
  }

  /**
   * Syncs the file if a sync is due. Also retries a step that failed because the disk was full.
   * This method must be called once per second.
   */
  void everySecond() {
    steps.retry();
    LogFile log = file;
    if (policy != SyncPolicy.EVERYSEC || !dirty || syncing || log == null) {
      return;
    }
    dirty = false;
    syncing = true;
    long end = position;
    steps.add(
        log,
        completion -> log.current().sync(completion),
        () -> {
          syncing = false;
          synced(log, end);
        });
    steps.runNext();
  }

  /** Writes and syncs everything, and closes the log. */
  void close(Completion done) {
    LogFile log = file;
    if (log != null) {
      takeBatch();
      steps.add(log, completion -> log.current().sync(completion), log::close);
      file = null;
    }
    steps.close(done);
  }

  /** Queues a step that writes the appended requests. */
  private void takeBatch() {
    LogFile target = file;
    if (currentBatch.isEmpty() || target == null) {
      return;
    }
    Batch batch = currentBatch;
    Batch next = free.poll();
    currentBatch = next == null ? new Batch() : next;
    long upTo = appended;
    long start = position;
    long end = start + batch.length();
    position = end;
    boolean sync = policy == SyncPolicy.ALWAYS;
    List<ByteBuffer> frame = batch.frame(Layout.REQUESTS, firstTimeMs, durablePosition);
    steps.add(
        target,
        completion -> write(target, start, frame, sync, completion),
        () -> {
          if (sync) {
            synced(target, end);
          } else {
            dirty |= target == file;
          }
          markDurable(upTo);
          buffers.addToLog(Layout.FRAME_HEADER_BYTES - batch.length());
          batch.clear();
          if (free.isEmpty()) {
            free.add(batch);
          }
        });
  }

  /** Checks the invariants. Runs once per socket read rather than once per request. */
  private void check() {
    Checks.that(
        durable <= appended,
        "durable requests must not exceed appended requests",
        durable,
        appended);
    Checks.that(
        durablePosition <= position,
        "the durable offset must not exceed the written offset",
        durablePosition,
        position);
  }

  private void markDurable(long upTo) {
    durable = Math.max(durable, upTo);
  }

  private void synced(LogFile logFile, long end) {
    if (logFile == file) {
      durablePosition = Math.max(durablePosition, end);
    }
  }
}
