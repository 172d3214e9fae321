package dev.trimaran.events.node.api.read;

import dev.trimaran.base.Quickness;
import dev.trimaran.base.port.Clock;
import dev.trimaran.events.node.model.CallThreads;
import io.grpc.Context;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Schedules reads. Each read normally runs on its own virtual thread, where it can wait for the
 * disk and the client. If a small read is the only read in progress, the thread that delivered the
 * call first tries to serve the read itself (<em>inline</em>). This avoids the handoff to another
 * thread and back, which can take longer than the read.
 */
public final class ReadThreads {

  /** How long inline reads are suspended after they have become slow. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A read that is run in the gRPC context of its call. */
  interface ReadTask {

    /**
     * Serves a small read without waiting for the client or the disk. For any other read, does
     * nothing and returns false.
     */
    boolean tryInline();

    /** Serves the read; may block. */
    void run();
  }

  private final CallThreads callers;
  private final Clock clock;
  private final AtomicInteger activeReads = new AtomicInteger();
  private volatile long pausedUntil;

  /**
   * Tracks the average latency of recent inline reads. Accessed only by the thread that serves the
   * inline read.
   */
  private Quickness quickness = new Quickness();

  public ReadThreads(CallThreads callers, Clock clock) {
    this.callers = callers;
    this.clock = clock;
    this.pausedUntil = clock.nanoTime();
  }

  /** Starts a subscription on its own thread, in the current gRPC context. */
  public void subscribe(ReadTask read) {
    Thread.ofVirtual().start(Context.current().wrap(read::run));
  }

  /**
   * Serves a read that is not a subscription, either inline or on its own thread. The read runs in
   * the current gRPC context.
   */
  public void serve(ReadTask read) {
    Context context = Context.current();
    boolean isOnlyRead = activeReads.getAndIncrement() == 0;
    Executor caller = isOnlyRead && clock.nanoTime() - pausedUntil >= 0 ? callers.current() : null;
    if (caller == null) {
      start(context, read);
    } else {
      caller.execute(() -> runInlineOrStart(context, read));
    }
  }

  private void runInlineOrStart(Context context, ReadTask read) {
    if (activeReads.get() == 1 && tryInline(context, read)) {
      activeReads.decrementAndGet();
    } else {
      start(context, read);
    }
  }

  private boolean tryInline(Context context, ReadTask read) {
    long startNanos = clock.nanoTime();
    Context previous = context.attach();
    try {
      return read.tryInline();
    } finally {
      context.detach(previous);
      recordDuration(clock.nanoTime() - startNanos);
    }
  }

  private void recordDuration(long nanos) {
    quickness.took(nanos);
    if (!quickness.isQuick()) {
      quickness = new Quickness();
      pausedUntil = clock.nanoTime() + PAUSE_NANOS;
    }
  }

  private void start(Context context, ReadTask read) {
    Thread.ofVirtual()
        .start(
            context.wrap(() -> {
              try {
                read.run();
              } finally {
                activeReads.decrementAndGet();
              }
            }));
  }
}
