package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Commits concurrent appends together, without a timer or a thread of its own. One caller at a time
 * is the leader. It sends the queued appends, including its own, and then passes the role to the
 * oldest append that arrived meanwhile.
 */
final class GroupCommit {

  // These bound how long a batch holds the row lock. A larger append is sent alone.
  private static final int MAX_BATCH_EVENTS = 2048;
  private static final long MAX_BATCH_BYTES = 4 << 20;

  private final Connections connections;
  private final Schema schema;
  private final HighWaterMark mark;
  private final LockWaits lockWaits;
  private final Duration lockTimeout;
  private final Duration queueTimeout;

  /** The requests that have not been sent. Its monitor also guards changes of the leader. */
  private final Deque<Request> queue = new ArrayDeque<>();

  /**
   * Null only if the queue is empty. Until it takes its batch, the leader is first in the queue.
   */
  private volatile @Nullable Request leader;

  /** Whether the connections' default isolation level has turned out to be too strict. */
  private volatile boolean setIsolation;

  private static final class Request {
    final Thread thread = Thread.currentThread();
    final Append append;
    int events;
    long bytes;
    final long beganNanos = System.nanoTime();

    /** The wait behind earlier batches and for the lock. It is set before the outcome. */
    long waitedNanos = -1;

    volatile @Nullable Outcome outcome;

    Request(Append append) {
      this.append = append;
      for (StreamAppend write : append.writes()) {
        events += Math.max(1, write.events().size());
        for (ProposedEvent event : write.events()) {
          bytes += event.data().length + event.metadata().length;
        }
      }
    }
  }

  private sealed interface Outcome {}

  private record Committed(AppendResult result) implements Outcome {}

  private record Failed(SQLException cause) implements Outcome {}

  GroupCommit(
      Connections connections,
      Schema schema,
      HighWaterMark mark,
      LockWaits lockWaits,
      Duration lockTimeout,
      Duration timeout) {
    this.lockWaits = lockWaits;
    this.connections = connections;
    this.schema = schema;
    this.mark = mark;
    this.lockTimeout = lockTimeout;
    this.queueTimeout = timeout.plus(lockTimeout);
  }

  /** Makes one attempt to append. */
  AppendResult append(Append append) throws SQLException {
    if (Thread.currentThread().isInterrupted()) {
      throw new SQLException("the thread was interrupted before the append was sent");
    }
    var request = new Request(append);
    synchronized (queue) {
      queue.add(request);
      if (leader == null) {
        leader = request;
      }
    }
    try {
      awaitTurn(request);
      if (request.outcome == null) {
        lead(request);
      }
    } finally {
      lockWaits.report(
          request.waitedNanos < 0 ? System.nanoTime() - request.beganNanos : request.waitedNanos);
    }
    return switch (Objects.requireNonNull(request.outcome)) {
      case Committed(AppendResult result) -> result;
      case Failed(SQLException cause) -> throw cause;
    };
  }

  /** Waits until the request has an outcome or leads. It can give up only while it is queued. */
  private void awaitTurn(Request request) throws SQLException {
    long deadline = System.nanoTime() + queueTimeout.toNanos();
    boolean interrupted = false;
    try {
      while (request.outcome == null && !request.equals(leader)) {
        long remaining = deadline - System.nanoTime();
        if ((interrupted || remaining <= 0) && withdraw(request)) {
          throw new SQLException(
              "the append "
                  + (interrupted ? "was interrupted" : "timed out")
                  + " while it waited for earlier appends, and was not sent");
        }
        LockSupport.parkNanos(this, remaining > 0 ? remaining : queueTimeout.toNanos());
        interrupted |= Thread.interrupted();
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean withdraw(Request request) {
    synchronized (queue) {
      return !request.equals(leader) && queue.remove(request);
    }
  }

  private void lead(Request own) {
    List<Request> batch = new ArrayList<>();
    SQLException failure = null;
    try {
      connections.use(connection -> {
        take(batch);
        commit(connection, batch);
        return batch;
      });
    } catch (SQLException e) {
      failure = e;
    } finally {
      synchronized (queue) {
        if (batch.isEmpty()) {
          batch.add(queue.remove());
        }
        Request next = queue.peek();
        leader = next;
        if (next != null) {
          LockSupport.unpark(next.thread);
        }
      }
      for (Request request : batch) {
        if (request.outcome == null) {
          request.outcome =
              new Failed(
                  failure != null
                      ? failure
                      : new Connections.LostException(
                          new IllegalStateException("the thread that sent the append failed")));
        }
        if (!request.equals(own)) {
          LockSupport.unpark(request.thread);
        }
      }
    }
  }

  private void take(List<Request> batch) {
    long events = 0;
    long bytes = 0;
    synchronized (queue) {
      while (!queue.isEmpty()) {
        events += queue.element().events;
        bytes += queue.element().bytes;
        if (!batch.isEmpty() && (events > MAX_BATCH_EVENTS || bytes > MAX_BATCH_BYTES)) {
          return;
        }
        batch.add(queue.remove());
      }
    }
  }

  private void commit(Connection connection, List<Request> batch) throws SQLException {
    long sentNanos = System.nanoTime();
    try {
      var call = new AppendCall(batch.stream().map(request -> request.append).toList());
      List<AppendResult> results =
          call.execute(connection, schema, mark, lockTimeout, setIsolation);
      for (int i = 0; i < batch.size(); i++) {
        batch.get(i).waitedNanos = sentNanos - batch.get(i).beganNanos + call.lockWaitNanos();
        batch.get(i).outcome = new Committed(results.get(i));
      }
    } catch (SQLException e) {
      if (setIsolation && !Connections.rollBack(connection)) {
        throw e;
      } else if (!setIsolation && Failures.state(e).equals(Failures.WRONG_ISOLATION)) {
        setIsolation = true;
        commit(connection, batch);
      } else if (!Failures.isCausedByData(e)) {
        throw e;
      } else if (batch.size() == 1) {
        batch.getFirst().outcome = new Failed(e);
      } else {
        // Bisect, so that only the bad append fails.
        commit(connection, batch.subList(0, batch.size() / 2));
        commit(connection, batch.subList(batch.size() / 2, batch.size()));
      }
    }
  }
}
