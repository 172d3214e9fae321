package dev.trimaran.base.tls;

import dev.trimaran.base.tls.TlsProblem.Kind;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/** The mutable part of a {@link Tls}, whose Javadoc describes the methods of the same names. */
final class SharedState {

  /** The minimum interval between two warnings about the same kind of failed handshake. */
  private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

  final Sources sources;
  final InstantSource clock;
  final Optional<String> serverName;
  final OwnKeys keys = new OwnKeys(this::generation);
  final AtomicLong reloads = new AtomicLong();
  final AtomicLong failedReloads = new AtomicLong();
  final AtomicLong failedHandshakes = new AtomicLong();
  final AtomicLong closedConnections = new AtomicLong();

  private final Optional<Duration> autoReload;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final Set<SSLSession> otherSessions = Collections.newSetFromMap(new WeakHashMap<>());
  private final Map<Kind, Instant> lastWarnings = new ConcurrentHashMap<>();
  private final AtomicReference<Instant> lastComparison;
  private final Object reloadLock = new Object();
  private volatile Generation current;
  private volatile Optional<String> reloadFailure = Optional.empty();

  SharedState(
      Sources sources,
      InstantSource clock,
      Optional<String> serverName,
      Optional<Duration> autoReload)
      throws IOException {
    this.sources = sources;
    this.clock = clock;
    this.serverName = serverName;
    this.autoReload = autoReload;
    lastComparison = new AtomicReference<>(clock.instant());
    current = Generation.load(sources, keys, verifier(_ -> {}));
  }

  /** Returns the generation in use, without looking at the files. */
  Generation current() {
    return current;
  }

  /** Returns the generation for a new handshake, after an automatic reload if one is due. */
  Generation generation() {
    reloadIfDue();
    return current;
  }

  /** Returns a verifier for another library's context, whose session cache is out of reach. */
  Verifier verifierForOtherContext() {
    return verifier(session -> {
      // The JDK derives a session from each ticket, and invalidates it together with its parent.
      // A derived session shares its parent's values, so this value keeps the parent reachable.
      session.putValue(SharedState.class.getName(), session);
      synchronized (otherSessions) {
        otherSessions.add(session);
      }
    });
  }

  private void invalidateOtherSessions() {
    List<SSLSession> sessions;
    synchronized (otherSessions) {
      sessions = new ArrayList<>(otherSessions);
      otherSessions.clear();
    }
    sessions.forEach(SSLSession::invalidate);
  }

  private Verifier verifier(Consumer<SSLSession> onSession) {
    return new Verifier(this::generation, clock, serverName, onSession);
  }

  Optional<String> reloadFailure() {
    return reloadFailure;
  }

  Tls.Registration register(List<X509Certificate> chain, Side side, Consumer<TlsProblem> close) {
    Connection connection = new Connection(chain, side, close);
    connections.add(connection); // First, so that a concurrent reload cannot miss the connection.
    connection.closeIfUntrusted();
    return connection;
  }

  Reload reload() {
    synchronized (reloadLock) {
      try {
        if (sources.fingerprint().equals(current.fingerprint())) {
          reloadFailure = Optional.empty();
          return new Reload.Unchanged();
        }
        Generation next = Generation.load(sources, keys, verifier(_ -> {}));
        next.checkCanReplace(current, clock.instant());
        current = next;
        reloadFailure = Optional.empty();
        reloads.incrementAndGet();
      } catch (IOException e) {
        String reason = String.valueOf(e.getMessage());
        boolean repeated = reloadFailure.equals(Optional.of(reason));
        reloadFailure = Optional.of(reason);
        failedReloads.addAndGet(repeated ? 0 : 1);
        return new Reload.Failed(reason, repeated);
      }
    }
    invalidateOtherSessions();
    int closed = 0;
    for (Connection connection : connections) {
      closed += connection.closeIfUntrusted() ? 1 : 0;
    }
    return new Reload.Reloaded(closed);
  }

  void reloadIfDue() {
    if (autoReload.isEmpty()) {
      return;
    }
    Instant last = lastComparison.get();
    Instant now = clock.instant();
    if (!hasPassed(autoReload.get(), last, now) || !lastComparison.compareAndSet(last, now)) {
      return;
    }
    Reload result = reload();
    if (result instanceof Reload.Reloaded) {
      System.getLogger(Tls.class.getName()).log(Level.INFO, "reloaded the TLS files");
    } else if (result instanceof Reload.Failed(String reason, boolean repeated) && !repeated) {
      System.getLogger(Tls.class.getName())
          .log(Level.WARNING, "cannot reload the TLS files and keeps the previous ones: " + reason);
    }
  }

  boolean recordFailure(TlsProblem problem) {
    failedHandshakes.incrementAndGet();
    Instant now = clock.instant();
    Instant last = lastWarnings.putIfAbsent(problem.kind(), now);
    return last == null
        || (hasPassed(WARNING_INTERVAL, last, now)
            && lastWarnings.replace(problem.kind(), last, now));
  }

  /** A clock that was set back also ends an interval. */
  private static boolean hasPassed(Duration interval, Instant since, Instant now) {
    return Duration.between(since, now).abs().compareTo(interval) >= 0;
  }

  private final class Connection implements Tls.Registration {

    private final List<X509Certificate> chain;
    private final Side side;
    private final Consumer<TlsProblem> onUntrusted;

    Connection(List<X509Certificate> chain, Side side, Consumer<TlsProblem> onUntrusted) {
      this.chain = chain;
      this.side = side;
      this.onUntrusted = onUntrusted;
    }

    boolean closeIfUntrusted() {
      try {
        current.verify(chain, side, clock.instant());
        return false;
      } catch (Rejection rejection) {
        if (!connections.remove(this)) {
          return false;
        }
        closedConnections.incrementAndGet();
        try {
          onUntrusted.accept(rejection.problem());
        } catch (RuntimeException e) { // The remaining connections must still be checked.
          System.getLogger(Tls.class.getName())
              .log(Level.WARNING, "cannot close an untrusted connection", e);
        }
        return true;
      }
    }

    @Override
    public void close() {
      connections.remove(this);
    }
  }
}
