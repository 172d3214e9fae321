package dev.trimaran.base.connection;

import dev.trimaran.base.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a connection that stays open but carries nothing, as after the failover of a firewall or
 * a load balancer. This class is thread-safe, and runs no timer while the connection is unused.
 *
 * <ol>
 *   <li>A connection that is in use and silent gets a ping.
 *   <li>If the silence lasts, a spare connection to the same address gets a ping too.
 *   <li>The spare takes over only if it responds first. A slow or paused node delays both
 *       connections, so its connection is not replaced.
 *   <li>The replaced connection stays open until its uses end, because it may only be slow.
 * </ol>
 */
public final class ConnectionMonitor<C extends Replaceable<C>> {
  /** A replacement takes up to six ticks, so it precedes the next attempt of a call. */
  private static final int TICKS_PER_ATTEMPT = 8;

  private static final long MIN_TICK_NANOS = Duration.ofMillis(50).toNanos();
  private static final long MAX_TICK_NANOS = Duration.ofMillis(250).toNanos();
  private static final long IDLE_PING_NANOS = Duration.ofSeconds(1).toNanos();

  /** Socket buffers hide the progress of an upload, so a link of about 256 kbit/s is assumed. */
  private static final long UPLOAD_NANOS_PER_BYTE = 30_000;

  /** A node that applies backpressure is silent too, and must not get ever more connections. */
  private static final int MAX_REPLACED = 4;

  private final long tickNanos;
  private final long timeoutNanos;
  private final ObjLongConsumer<Runnable> timer;

  // Guarded by this.
  private final Silence silence = new Silence();
  private final Map<C, Set<Use>> replaced = new HashMap<>();
  private C current;
  private Set<Use> uses = new HashSet<>();
  private @Nullable C spare;
  private long received;
  private boolean isTicking;
  private boolean isClosed;

  /**
   * Takes the timeouts of a call and of one of its attempts.
   *
   * @param timer runs a task on another thread after a number of nanoseconds
   */
  public ConnectionMonitor(
      C first, Duration timeout, Duration attemptTimeout, ObjLongConsumer<Runnable> timer) {
    this.current = first;
    this.timeoutNanos = Durations.nanos(timeout);
    this.tickNanos =
        Math.clamp(
            Durations.nanos(attemptTimeout) / TICKS_PER_ATTEMPT, MIN_TICK_NANOS, MAX_TICK_NANOS);
    this.timer = timer;
  }

  /** One call or stream on a connection. */
  public final class Use {
    private final C connection = current;
    private final Set<Use> group = uses;
    private final boolean mayIdle;
    private final Consumer<C> onReplaced;
    private volatile int requestBytes;

    private Use(boolean mayIdle, Consumer<C> onReplaced) {
      this.mayIdle = mayIdle;
      this.onReplaced = onReplaced;
    }

    public C connection() {
      return connection;
    }

    public void setRequestBytes(int bytes) {
      requestBytes = bytes;
    }

    /** Ends this use. Further calls have no effect. */
    public void end() {
      synchronized (ConnectionMonitor.this) {
        group.remove(this);
        if (group.isEmpty() && replaced.containsKey(connection)) {
          replaced.remove(connection);
          connection.discard();
        }
      }
    }
  }

  /**
   * Starts a use of the current connection, which the caller must end.
   *
   * @param mayIdle whether silence is normal, as for a watch or a long poll
   * @param onReplaced receives the use's connection if that is replaced, and must not block
   */
  public synchronized Use use(boolean mayIdle, Consumer<C> onReplaced) {
    var use = new Use(mayIdle, onReplaced);
    uses.add(use);
    if (!isTicking && !isClosed) {
      isTicking = true;
      timer.accept(this::tick, tickNanos);
    }
    return use;
  }

  public synchronized C current() {
    return current;
  }

  /** The actions run outside the lock, because they can complete calls. */
  private void tick() {
    advance().forEach(Runnable::run);
  }

  private synchronized List<Runnable> advance() {
    if (isClosed) {
      return List.of();
    }
    try {
      if (current.received() != received) {
        endSilence();
        return List.of();
      }
      return spare != null && spare.received() > 0 ? replaceWith(spare) : continueSilence();
    } finally {
      if (isTicking) {
        timer.accept(this::tick, tickNanos);
      }
    }
  }

  private void endSilence() {
    received = current.received();
    silence.end();
    discardSpare();
    isTicking = !uses.isEmpty();
  }

  private List<Runnable> continueSilence() {
    boolean mayIdle = true;
    long uploadNanos = 0;
    for (Use use : uses) {
      mayIdle &= use.mayIdle;
      uploadNanos += use.requestBytes * UPLOAD_NANOS_PER_BYTE;
    }
    long pingAfter = mayIdle ? IDLE_PING_NANOS / tickNanos : 1;
    return switch (silence.tick(pingAfter, Math.min(uploadNanos, timeoutNanos) / tickNanos)) {
      case WAIT -> List.of();
      case PING -> List.of(current::ping);
      case TRY_SPARE -> trySpare();
    };
  }

  /** One spare is tried even without uses, because each call may time out before a spare is due. */
  private List<Runnable> trySpare() {
    isTicking = spare == null || !uses.isEmpty();
    discardSpare();
    if (!isTicking || replaced.size() >= MAX_REPLACED) {
      return List.of();
    }
    C next = current.another();
    spare = next;
    // The current connection may have reconnected, and lost the first ping.
    return List.of(current::ping, next::ping);
  }

  private List<Runnable> replaceWith(C next) {
    List<Runnable> notifications = new ArrayList<>();
    uses.forEach(use -> notifications.add(() -> use.onReplaced.accept(use.connection)));
    if (uses.isEmpty()) {
      current.discard();
    } else {
      replaced.put(current, uses);
    }
    current = next;
    uses = new HashSet<>();
    spare = null;
    endSilence();
    return notifications;
  }

  private void discardSpare() {
    if (spare != null) {
      spare.discard();
      spare = null;
    }
  }

  /** Closes all connections. Later uses get a closed connection. */
  public void close() {
    List<C> open;
    synchronized (this) {
      isClosed = true;
      open = new ArrayList<>(replaced.keySet());
      replaced.clear();
      open.add(current);
      if (spare != null) {
        open.add(spare);
      }
    }
    open.forEach(Replaceable::close);
  }
}
