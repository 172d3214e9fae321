package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Admits the transactions of a generation's partitions in the order of their arrival, as many at
 * once as {@link Contention} allows, and lends them connections. Only one transaction at a time
 * waits for a connection, so a lease renewal or a user's request does not queue behind all
 * partitions. Correctness does not depend on the gate, because each transaction checks its
 * checkpoint.
 */
final class WriteGate {

  /** A connection with its prepared statements. */
  static final class Link {
    final Connection db;
    @Nullable ReadModel model;

    private Link(Connection db) {
      this.db = db;
    }
  }

  private final ProjectionContext context;
  private final long hungNanos;
  private final Lock lock = new ReentrantLock();
  private final Contention contention = new Contention();
  private final Deque<Turn> waiting = new ArrayDeque<>();
  private final Deque<Turn> running = new ArrayDeque<>();

  /** Always empty for a pool, because reading the log may need a connection from the same pool. */
  private final Deque<Link> idle = new ArrayDeque<>();

  private boolean isParallel;
  private long parallelSinceMs;

  /**
   * Creates a gate at which a transaction delays other partitions for at most {@code hungAfter}.
   */
  WriteGate(ProjectionContext context, Duration hungAfter) {
    this.context = context;
    this.hungNanos = hungAfter.toNanos();
  }

  /** Returns whether transactions currently run one at a time. */
  boolean isSerial() {
    lock.lock();
    try {
      return limit() == 1;
    } finally {
      lock.unlock();
    }
  }

  private int limit() {
    return context.database().hasSingleWriter() ? 1 : contention.limit(nowMs());
  }

  private long nowMs() {
    return context.registry().nowMs();
  }

  /** Waits for a turn, which the caller must close. */
  Turn enter(boolean alone) {
    return enter(alone, waiting::addLast);
  }

  /**
   * Ends a failed turn, and waits for a turn alone. The new turn goes first, because the waiting
   * transactions would probably run into the same conflict.
   */
  Turn enterAgain(Turn failed) {
    return enter(
        true,
        turn -> {
          running.remove(failed);
          failed.durationMs = nowMs() - failed.beganMs;
          waiting.addFirst(turn);
        });
  }

  private Turn enter(boolean alone, Consumer<Turn> enqueue) {
    var turn = new Turn();
    boolean interrupted = false;
    lock.lock();
    try {
      enqueue.accept(turn);
      while (true) {
        // A thread cannot wait for its own turn, which happens when a simulation nests tasks.
        running.removeIf(each -> each.remainingNanos() <= 0 || each.thread == turn.thread);
        int limit = alone ? 1 : limit();
        boolean isFirst = waiting.element() == turn;
        if (isFirst && running.size() < limit && running.stream().allMatch(Turn::admitsOthers)) {
          turn.begin(limit == 1);
          return turn;
        }
        turn.hasWaited = true;
        try {
          var _ =
              turn.mayBegin.awaitNanos(
                  isFirst ? running.element().remainingNanos() : Long.MAX_VALUE);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      waiting.remove(turn);
      signalAndUnlock();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void signalAndUnlock() {
    if (!waiting.isEmpty()) {
      waiting.element().mayBegin.signal();
    }
    lock.unlock();
  }

  private void change(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      signalAndUnlock();
    }
  }

  /** Records that the batch of a failed turn has succeeded alone. */
  void recordConflict(Turn failed) {
    if (!failed.lackedConnection) {
      change(() -> contention.conflict(nowMs(), failed.parallelMs, failed.durationMs));
    }
  }

  private @Nullable Link takeIdle() {
    lock.lock();
    try {
      return idle.poll();
    } finally {
      lock.unlock();
    }
  }

  void closeIdleConnections() throws SQLException {
    Link link = takeIdle();
    if (link != null) {
      try (Connection _ = link.db) {
        closeIdleConnections();
      }
    }
  }

  /** The permission to run a transaction. */
  final class Turn implements AutoCloseable {
    private final Thread thread = Thread.currentThread();
    private final Condition mayBegin = lock.newCondition();
    private final AtomicReference<@Nullable Link> borrowed = new AtomicReference<>();
    private boolean hasWaited;
    private boolean isAlone;
    private boolean isConnected;
    private boolean lackedConnection;
    private int others;
    private long beganNanos;
    private long beganMs;
    private long parallelMs;
    private long durationMs;

    private void begin(boolean alone) {
      isAlone = alone;
      others = running.size();
      beganNanos = System.nanoTime();
      if (!alone) {
        beganMs = nowMs();
        if (!isParallel) {
          parallelSinceMs = beganMs;
        }
        parallelMs = beganMs - parallelSinceMs;
      }
      isParallel = !alone;
      running.add(this);
    }

    private long remainingNanos() {
      return hungNanos - (System.nanoTime() - beganNanos);
    }

    private boolean admitsOthers() {
      return isConnected && !isAlone;
    }

    boolean isAlone() {
      return isAlone;
    }

    boolean hasWaited() {
      return hasWaited;
    }

    /** Returns whether {@link #borrow} has failed while other partitions held connections. */
    boolean lackedConnection() {
      return lackedConnection;
    }

    /** Returns a connection, which the caller must pass to {@link #release}. */
    Link borrow(boolean rejectsStandby) throws SQLException {
      Link kept = takeIdle();
      try {
        Link link = kept == null ? new Link(context.database().open(rejectsStandby)) : kept;
        borrowed.set(link);
        change(() -> isConnected = true);
        return link;
      } catch (SQLException e) {
        if (others > 0) {
          lackedConnection = true;
          change(() -> contention.shortage(nowMs(), others));
        }
        throw e;
      }
    }

    /** Closes or keeps a connection. A reusable connection has no open transaction. */
    void release(Link link, boolean isReusable) throws SQLException {
      boolean isAborted = borrowed.getAndSet(null) == null;
      if (isReusable && !isAborted && !context.database().mayBePooled()) {
        lock.lock();
        try {
          if (idle.isEmpty() || idle.size() + running.size() <= limit()) {
            idle.push(link);
            return;
          }
        } finally {
          lock.unlock();
        }
      }
      link.db.close();
    }

    /**
     * Ends the turn of an abandoned call. A released connection may already serve another
     * partition.
     */
    void abort(Link link, Dialect dialect) {
      boolean isBorrowed = borrowed.compareAndSet(link, null);
      if (isBorrowed) {
        dialect.abort(link.db);
      }
      close();
    }

    /** Ends the turn. Any thread may call this method, also repeatedly. */
    @Override
    public void close() {
      change(() -> running.remove(this));
    }
  }
}
