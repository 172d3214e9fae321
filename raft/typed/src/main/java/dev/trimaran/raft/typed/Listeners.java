package dev.trimaran.raft.typed;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs each listener of a node on a thread of its own, where it can delay nothing else. */
final class Listeners<M extends TypedMachine<C, R>, C, R> {

  private static final Logger LOG = LoggerFactory.getLogger(TypedNode.class);

  private final MachineType<M, C, R> type;
  private final Replica<M, C, R> replica;
  private final Set<Runner<?>> all = ConcurrentHashMap.newKeySet();
  private final Set<Runner<Boolean>> ofLeadership = ConcurrentHashMap.newKeySet();
  private boolean isLeader;

  Listeners(MachineType<M, C, R> type, Replica<M, C, R> replica) {
    this.type = type;
    this.replica = replica;
  }

  TypedNode.Subscription onChange(Consumer<? super Change<M, C, R>> listener) {
    var runner = new ChangeRunner(listener);
    all.add(runner);
    replica.attach(runner.feed);
    return () -> {
      replica.detach(runner.feed);
      runner.cancel();
    };
  }

  synchronized TypedNode.Subscription onLeadership(Consumer<? super Boolean> listener) {
    var runner = new Runner<Boolean>(listener);
    all.add(runner);
    ofLeadership.add(runner);
    runner.send(isLeader);
    return () -> {
      ofLeadership.remove(runner);
      runner.cancel();
    };
  }

  synchronized void leads(boolean now) {
    if (now != isLeader) {
      isLeader = now;
      ofLeadership.forEach(runner -> runner.send(now));
    }
  }

  /** Lets each listener receive what is queued for it, and then ends its thread. */
  void close() {
    leads(false);
    all.forEach(runner -> runner.thread.shutdown());
  }

  private class Runner<T> {
    final ExecutorService thread =
        new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("typed-listener").factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final Consumer<? super T> listener;
    private volatile boolean isCanceled;

    Runner(Consumer<? super T> listener) {
      this.listener = listener;
    }

    void send(T event) {
      thread.execute(() -> deliver(event));
    }

    void deliver(T event) {
      try {
        if (!isCanceled) {
          listener.accept(event);
        }
      } catch (Exception | Error e) {
        LOG.error("a listener of {} has failed, and continues with its next call", type.name(), e);
      }
    }

    void cancel() {
      isCanceled = true;
      all.remove(this);
      thread.shutdown();
    }
  }

  private final class ChangeRunner extends Runner<Change<M, C, R>> {
    final Feed<M, C, R> feed = new Feed<>(type, replica, () -> thread.execute(this::drain));

    ChangeRunner(Consumer<? super Change<M, C, R>> listener) {
      super(listener);
    }

    private void drain() {
      try {
        for (var change = feed.poll(); change != null; change = feed.poll()) {
          deliver(change);
        }
      } catch (RuntimeException e) {
        LOG.error("a listener of {} misses a change that cannot be decoded", type.name(), e);
        thread.execute(this::drain);
      }
    }
  }
}
