package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.replication.StoredRecords;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.cache.node.persistence.Layout.FileHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the append log. It works in steps, and one begins when the last has ended. What is
 * appended while a step runs (under {@link SyncPolicy#ALWAYS} a write and its sync) becomes the
 * next step, so requests share a sync: a group commit. Nothing is written to a file before all
 * earlier files are durable. Therefore a log without a seal is the last one.
 *
 * <p>A step that finds the disk full is tried again every second; its requests stay in memory. All
 * methods belong to the cache's loop, and completions run on it.
 */
final class AppendLog {

  private static final int BACKLOG_BYTES = 64 * 1024 * 1024;

  private final Disk disk;
  private final ArrayDeque<Batch> free = new ArrayDeque<>();
  private final Steps steps;
  private SyncPolicy policy;
  private @Nullable LogFile file;
  private long generation;
  private Batch filling = new Batch();

  /** Steps that still need the files which the start has read. */
  private int unfinishedOfStart;

  private long lastTimeMs;
  private long firstTimeMs;

  /** The end of what was written or is being written, and of what is durable of it. */
  private long position;

  private long durablePosition;
  private boolean syncing;
  private boolean dirty;

  /** Requests: 0 <= durable <= appended. */
  private long appended;

  private long durable;
  private long marked;

  /**
   * @param loop runs tasks on the cache's loop
   * @param onFailure called when the disk has failed; the log writes nothing after that
   * @param onProgress called when {@link #durable} may have grown
   */
  AppendLog(
      Disk disk,
      SyncPolicy policy,
      Executor loop,
      Consumer<IOException> onFailure,
      Runnable onProgress) {
    this.disk = disk;
    this.policy = policy;
    steps = new Steps(loop, this::takeBatch, onFailure, onProgress);
  }

  /** Whether a log is being written. */
  boolean isOpen() {
    return file != null;
  }

  /** Whether the disk is full, so that requests wait in memory. */
  boolean isFull() {
    return steps.isFull();
  }

  void policy(SyncPolicy next) {
    policy = next;
  }

  long generation() {
    return generation;
  }

  LogState state() {
    return new LogState(position, filling.isEmpty() ? 0 : filling.length(), syncing);
  }

  /** The number of requests appended so far; {@link #rewriteUnsynced} counts as one. */
  long appended() {
    return appended;
  }

  /**
   * How many of the requests are as safe as the policy promises before a reply: 0 <= durable <=
   * appended.
   */
  long durable() {
    return durable;
  }

  /**
   * Makes durable what a start has read. The last process may have been killed during a sync, or
   * have stopped because one failed. A sync that follows a failed one may succeed without storing
   * anything, so this writes again what was not known to be durable. It counts as appended: no
   * client gets a reply that depends on it before it is as safe as the policy promises. Call this
   * before {@link #resume} and {@link #begin}, so that it comes before all their writes.
   */
  void rewriteUnsynced(List<Recovery.Log> found) {
    if (found.isEmpty()) {
      return;
    }
    for (Recovery.Log each : found) {
      Steps.Action again =
          completion -> {
            DiskFile read = disk.open(Layout.log(each.generation()), Disk.IoQueue.LOG);
            CombinedCompletion all = new CombinedCompletion(completion);
            read.writeAgain(each.synced(), each.end() - each.synced(), all::one);
            read.sync(all::last);
            read.close();
          };
      unfinishedOfStart++;
      steps.add(null, again, () -> unfinishedOfStart--);
    }
    long upTo = ++appended;
    steps.add(null, this::syncNames, () -> safe(upTo));
    steps.go();
  }

  /** Continues a file that was read, and cuts what follows its last sound frame. Blocks. */
  void resume(Recovery.Log last) throws IOException {
    long end = last.end();
    LogFile resumed = new LogFile(disk, last.generation());
    generation = last.generation();
    file = resumed;
    position = end;
    durablePosition = last.synced();
    Steps.Action cut =
        completion -> {
          CombinedCompletion all = new CombinedCompletion(completion);
          if (resumed.now().size() > end) {
            resumed.now().truncate(end, all::one);
          }
          resumed.now().sync(all::last);
        };
    unfinishedOfStart++;
    steps.add(
        resumed,
        cut,
        () -> {
          unfinishedOfStart--;
          synced(resumed, end);
        });
    steps.go();
  }

  /**
   * Ends the file, if one is open, and begins the next, which gets all later requests. Blocks while
   * the file is created.
   *
   * @param continued the log that the new one continues; see {@link Layout}
   */
  void begin(long generation, long continued, long nowMs) throws IOException {
    LogFile next = new LogFile(disk, generation);
    seal(nowMs, () -> {});
    FileHeader header = new FileHeader(Layout.VERSION, Layout.LOG, generation, continued, nowMs);
    Steps.Action create =
        completion -> {
          CombinedCompletion all = new CombinedCompletion(completion);
          next.now().truncate(0, all::one);
          next.now().write(0, header.encode(), all::one);
          next.now().sync(all::last);
        };
    steps.add(next, create, () -> {});
    steps.add(null, this::syncNames, () -> {});
    this.generation = generation;
    file = next;
    position = Layout.FILE_HEADER_BYTES;
    durablePosition = position;
    dirty = false;
    steps.go();
  }

  /** Runs a task once the files that the start has read may be deleted. */
  void afterStart(Runnable task) {
    if (unfinishedOfStart == 0) {
      task.run();
    } else {
      steps.add(null, completion -> completion.done(null), task);
    }
  }

  private void syncNames(Completion completion) {
    disk.syncDirectory("", Disk.IoQueue.LOG, completion);
  }

  /**
   * Ends the file; another may be begun later.
   *
   * @param done runs on the loop when the whole file is durable
   */
  void end(long nowMs, Runnable done) {
    seal(nowMs, done);
    steps.go();
  }

  private void seal(long nowMs, Runnable done) {
    LogFile old = file;
    if (old == null) {
      return;
    }
    takeBatch();
    long at = position;
    ByteBuffer frame = new Batch().frame(Layout.SEAL, nowMs, durablePosition);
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
      LogFile to, long at, ByteBuffer frame, boolean force, Completion completion) {
    if (force) {
      CombinedCompletion all = new CombinedCompletion(completion);
      to.now().write(at, frame.duplicate(), all::one);
      to.now().sync(all::last);
    } else {
      to.now().write(at, frame.duplicate(), completion);
    }
  }

  /** A transaction or a script begins. */
  void mark() {
    filling.mark();
    marked = appended;
  }

  /** Drops what was appended since {@link #mark}; nothing is appended after that. */
  void rewind() {
    filling.rewind();
  }

  /** Whether replies wait for requests from before {@link #mark}. */
  boolean isAwaited() {
    return policy == SyncPolicy.ALWAYS && durable < marked;
  }

  void append(long nowMs, int database, Arguments request) {
    if (filling.isEmpty()) {
      firstTimeMs = nowMs;
      lastTimeMs = nowMs;
    } else if (nowMs > lastTimeMs) {
      filling.later((int) Math.min(Integer.MAX_VALUE, nowMs - lastTimeMs));
      lastTimeMs = nowMs;
    }
    filling.add(database, request);
    appended++;
  }

  /** Appends a record of a cluster, which has its time in itself. */
  void appendRecord(byte[] record, int offset, int length) {
    StoredRecords.write(record, offset, length, filling);
    appended++;
  }

  /**
   * Writes what was appended, unless a step is running. While the disk is full, replies do not
   * wait: the cache refuses writes then, and what clients read may be lost with the process.
   *
   * @return whether replies may be sent now; else when {@link #durable} has reached what {@link
   *     #appended} is now
   */
  boolean settle() {
    check();
    steps.go();
    return isFull()
        || (policy == SyncPolicy.ALWAYS ? durable == appended : filling.length() < BACKLOG_BYTES);
  }

  /** Writes and syncs all that was appended. Blocks. */
  void flush() throws IOException {
    LogFile log = file;
    if (log == null) {
      return;
    }
    takeBatch();
    steps.add(log, completion -> log.now().sync(completion), () -> {});
    steps.finish();
  }

  /**
   * Syncs the file if that is due, and tries again what found the disk full. Call this once a
   * second.
   */
  void everySecond() {
    steps.again();
    LogFile log = file;
    if (policy != SyncPolicy.EVERYSEC || !dirty || syncing || log == null) {
      return;
    }
    dirty = false;
    syncing = true;
    long end = position;
    steps.add(
        log,
        completion -> log.now().sync(completion),
        () -> {
          syncing = false;
          synced(log, end);
        });
    steps.go();
  }

  /** Writes and syncs everything, and closes the log. */
  void close(Completion done) {
    LogFile log = file;
    if (log != null) {
      takeBatch();
      steps.add(log, completion -> log.now().sync(completion), log::close);
      file = null;
    }
    steps.close(done);
  }

  /** Adds a step that writes what was appended. */
  private void takeBatch() {
    LogFile to = file;
    if (filling.isEmpty() || to == null) {
      return;
    }
    Batch batch = filling;
    Batch next = free.poll();
    filling = next == null ? new Batch() : next;
    long upTo = appended;
    long start = position;
    long end = start + batch.length();
    position = end;
    boolean force = policy == SyncPolicy.ALWAYS;
    ByteBuffer frame = batch.frame(Layout.REQUESTS, firstTimeMs, durablePosition);
    steps.add(
        to,
        completion -> write(to, start, frame, force, completion),
        () -> {
          if (force) {
            synced(to, end);
          } else {
            dirty |= to == file;
          }
          safe(upTo);
          batch.clear();
          if (free.isEmpty()) {
            free.add(batch);
          }
        });
  }

  /** Checks the counters, once for each burst of requests. */
  private void check() {
    Checks.that(durable <= appended, "durable requests were appended", durable, appended);
    Checks.that(
        durablePosition <= position, "durable bytes were written", durablePosition, position);
  }

  private void safe(long upTo) {
    durable = Math.max(durable, upTo);
  }

  private void synced(LogFile of, long end) {
    if (of == file) {
      durablePosition = Math.max(durablePosition, end);
    }
  }
}
