package dev.trimaran.base.tls;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.TlsProblem.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A certificate, its key, the trusted CAs and a certificate revocation list (CRL), loaded from
 * files that can be replaced at run time. One instance serves both listeners and diallers, and is
 * thread-safe.
 *
 * {@snippet :
 * Tls tls = Tls.builder()
 *     .identity(Path.of("node.crt"), Path.of("node.key"))
 *     .trust(Path.of("ca.crt"))
 *     .autoReload()
 *     .load();
 * }
 */
public final class Tls {

  /** The default interval between two comparisons of the files. */
  public static final Duration RELOAD_INTERVAL = Duration.ofSeconds(5);

  /** The time after which listeners and diallers abandon a handshake. */
  public static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  /** The problem to report when clear text arrives where TLS is required. */
  public static final TlsProblem CLEAR_TEXT_RECEIVED =
      new TlsProblem(
          Kind.CLEAR_TEXT,
          "the other side sent clear text, but this side uses TLS; enable TLS on both sides or on"
              + " neither");

  private static final int ALERT_RECORD = 21;
  private static final int HANDSHAKE_RECORD = 22;

  private final SharedState state;
  private final SSLContext context;
  private final TlsMode mode;

  private Tls(SharedState state, SSLContext context, TlsMode mode) {
    this.state = state;
    this.context = context;
    this.mode = mode;
  }

  /** Returns a builder. Without options, it yields a client that trusts the JVM's default CAs. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns whether the first byte of a connection begins a TLS handshake or a TLS alert. */
  public static boolean startsTls(int firstByte) {
    return firstByte == HANDSHAKE_RECORD || firstByte == ALERT_RECORD;
  }

  /** Returns whether clear text is allowed too. Listeners and diallers enforce the mode. */
  public TlsMode mode() {
    return mode;
  }

  /** Returns a view with another mode, which shares the files, connections and counters. */
  public Tls withMode(TlsMode newMode) {
    return new Tls(state, context, newMode);
  }

  /** Returns whether the other side's certificate is verified. */
  public boolean verifies() {
    return state.sources.verifies();
  }

  /** Returns the certificate that a listener presents, followed by its issuers. May be empty. */
  public List<X509Certificate> certificates() {
    return state.current().server().map(PemFile.Identity::chain).orElse(List.of());
  }

  /** Returns the certificates in the CA file, or an empty list if there is no CA file. */
  public List<X509Certificate> authorities() {
    return state.current().configuredAuthorities();
  }

  /** Returns when the first of this side's certificates expires, if it has any. */
  public Optional<Instant> expiry() {
    Generation generation = state.current();
    return Stream.concat(generation.server().stream(), generation.client().stream())
        .flatMap(identity -> identity.chain().stream())
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns a context whose engines and sockets always use the current files. It provides no server
   * socket factory.
   */
  public SSLContext context() {
    return context;
  }

  /** Returns a key manager for a client library that builds its own context, such as gRPC. */
  public X509ExtendedKeyManager keyManager() {
    return state.keys;
  }

  /**
   * Returns a trust manager for a client library that builds its own context. It checks the host
   * name, and a reload invalidates the sessions that it has approved. A listener must use {@link
   * #context} instead, because a reload cannot withdraw the session tickets of another context.
   */
  public X509ExtendedTrustManager trustManager() {
    return state.verifierForOtherContext();
  }

  /**
   * Creates the engine for an accepted connection.
   *
   * @param applicationProtocols the ALPN names in order of preference, such as {@code h2}
   */
  public SSLEngine serverEngine(ClientAuth clientAuth, String... applicationProtocols) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = engine.getSSLParameters();
    switch (clientAuth) {
      case NONE -> parameters.setWantClientAuth(false);
      case OPTIONAL -> parameters.setWantClientAuth(true);
      case REQUIRED -> parameters.setNeedClientAuth(true);
    }
    parameters.setApplicationProtocols(applicationProtocols);
    engine.setSSLParameters(parameters);
    return engine;
  }

  /**
   * Creates the engine for an outgoing connection.
   *
   * @param host the name or IP address that was dialled, which the server's certificate must have
   * @param applicationProtocols the ALPN names in order of preference
   */
  public SSLEngine clientEngine(String host, int port, String... applicationProtocols) {
    SSLEngine engine = context.createSSLEngine(state.serverName.orElse(host), port);
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setApplicationProtocols(applicationProtocols);
    engine.setSSLParameters(parameters);
    return engine;
  }

  /**
   * Registers a connection whose handshake has completed, so that a reload closes it if the other
   * side's certificate has become untrusted. The certificate is also verified now, because the
   * handshake may have been resumed or may have overlapped a reload.
   *
   * @param close closes the connection, and receives the reason. It is called at most once, either
   *     before this method returns or on the thread that reloads, and must not block.
   * @return a registration that the caller must close when the connection closes
   */
  public Registration register(SSLEngine engine, Consumer<TlsProblem> close) {
    return register(engine.getSession(), engine.getUseClientMode(), close);
  }

  /**
   * Registers a connection by its session. See {@link #register(SSLEngine, Consumer)}.
   *
   * @param dialled whether this side is the TLS client
   */
  public Registration register(SSLSession session, boolean dialled, Consumer<TlsProblem> close) {
    List<X509Certificate> chain = peerChain(session);
    if (chain.isEmpty()) {
      return () -> {};
    }
    return state.register(chain, dialled ? Side.SERVER : Side.CLIENT, close);
  }

  /**
   * Returns the other side's certificate, if it sent one. The certificate proves an identity only
   * if {@link #verifies} is true.
   */
  public static Optional<X509Certificate> peerCertificate(SSLSession session) {
    return peerChain(session).stream().findFirst();
  }

  private static List<X509Certificate> peerChain(SSLSession session) {
    try {
      return Stream.of(session.getPeerCertificates()).map(X509Certificate.class::cast).toList();
    } catch (SSLPeerUnverifiedException e) {
      return List.of();
    }
  }

  /**
   * Loads the files again if their content has changed. A successful reload discards all cached
   * sessions, and closes the registered connections whose certificate is now untrusted or expired.
   */
  public Reload reload() {
    return state.reload();
  }

  /**
   * Reloads and logs the result, if {@link Builder#autoReload} is set and its interval has passed.
   * Every handshake calls this method. Call it from a timer too, so that a revocation closes open
   * connections even when no new connection arrives.
   */
  public void reloadIfDue() {
    state.reloadIfDue();
  }

  /**
   * Returns the problems of a listener: a certificate that is expired, not yet valid, revoked,
   * missing the usage serverAuth or not valid for one of the hosts, and an outdated CRL.
   */
  public List<TlsProblem> checkAsServer(Collection<String> hosts) {
    return withCrlWarnings(
        state.current().checkOwn(Side.SERVER, hosts, false, state.clock.instant()).stream());
  }

  /** Returns the problems of a dialler. See {@link #checkAsServer}; the usage is clientAuth. */
  public List<TlsProblem> checkAsClient() {
    return withCrlWarnings(
        state.current().checkOwn(Side.CLIENT, List.of(), false, state.clock.instant()).stream());
  }

  /**
   * Returns the problems of a node that both listens and dials, and whose peers are configured like
   * it. Its own certificates must therefore also pass its own CAs and allowed names.
   */
  public List<TlsProblem> checkAsPeer(Collection<String> hosts) {
    Instant now = state.clock.instant();
    return withCrlWarnings(
        Stream.concat(
            state.current().checkOwn(Side.SERVER, hosts, true, now).stream(),
            state.current().checkOwn(Side.CLIENT, List.of(), true, now).stream()));
  }

  private List<TlsProblem> withCrlWarnings(Stream<TlsProblem> problems) {
    Trust trust = state.current().trust();
    Stream<TlsProblem> warnings =
        trust.revocations().stream()
            .flatMap(lists -> lists.warnings(trust.authorities(), state.clock.instant()).stream());
    return Stream.concat(problems, warnings).distinct().toList();
  }

  /**
   * Names the cause of a failed outgoing connection. In TLS 1.3, the server's rejection of a client
   * certificate arrives after the handshake, so pass a failure of the first read too.
   *
   * <p>A JDK server sends the same alert for every rejected certificate, so this method looks for
   * the cause in this side's own certificate.
   */
  public TlsProblem explainAsClient(Throwable failure) {
    return explain(failure, Side.CLIENT);
  }

  /** Names the cause of a failed handshake on an accepted connection. */
  public TlsProblem explainAsServer(Throwable failure) {
    return explain(failure, Side.SERVER);
  }

  private TlsProblem explain(Throwable failure, Side side) {
    return HandshakeFailures.explain(
        failure, state.current(), side, state.keys.requestedIssuers(), state.clock.instant());
  }

  /**
   * Counts a failed handshake, and returns whether to log it. Returns true at most once in ten
   * seconds for each kind of problem, so that a client cannot flood the log.
   */
  public boolean recordFailure(TlsProblem problem) {
    return state.recordFailure(problem);
  }

  /** Returns the number of reloads that replaced the content. */
  public long reloads() {
    return state.reloads.get();
  }

  /** Returns the number of failed reloads. Consecutive failures for one reason count once. */
  public long failedReloads() {
    return state.failedReloads.get();
  }

  /** Returns why the files on disk are not in use, if the most recent reload failed. */
  public Optional<String> reloadFailure() {
    return state.reloadFailure();
  }

  /** Returns the number of calls of {@link #recordFailure}. */
  public long failedHandshakes() {
    return state.failedHandshakes.get();
  }

  /** Returns the number of registered connections that were closed as untrusted. */
  public long closedConnections() {
    return state.closedConnections.get();
  }

  @Override
  public String toString() {
    return "Tls[" + mode + ", " + state.sources + "]";
  }

  /** The registration of an open connection. */
  public interface Registration extends AutoCloseable {

    /** Forgets the connection, without closing it. May be called more than once. */
    @Override
    void close();
  }

  /** Collects the files and options of a {@link Tls}. */
  public static final class Builder {

    private Optional<Sources.KeyFiles> identity = Optional.empty();
    private Optional<Sources.KeyFiles> dialling = Optional.empty();
    private Optional<Path> authorities = Optional.empty();
    private Optional<Path> revocations = Optional.empty();
    private List<String> allowedNames = List.of();
    private boolean verifies = true;
    private Optional<String> serverName = Optional.empty();
    private List<String> cipherSuites = List.of();
    private TlsVersion min = TlsVersion.TLS_1_2;
    private TlsVersion max = TlsVersion.TLS_1_3;
    private TlsMode mode = TlsMode.REQUIRE;
    private Optional<Duration> autoReload = Optional.empty();
    private InstantSource clock = InstantSource.system();

    private Supplier<TlsKeys> keys = () -> TlsKeys.NONE;

    private Builder() {}

    void keys(Supplier<TlsKeys> current) {
      keys = current;
    }

    /**
     * Sets this side's certificate, followed by any intermediate CAs, and its unencrypted private
     * key. Both may be in the same PEM file.
     */
    public Builder identity(Path certificate, Path key) {
      identity = Optional.of(new Sources.KeyFiles(certificate, key));
      return this;
    }

    /** Sets a separate certificate for outgoing connections. The default is {@link #identity}. */
    public Builder clientIdentity(Path certificate, Path key) {
      dialling = Optional.of(new Sources.KeyFiles(certificate, key));
      return this;
    }

    /**
     * Sets the file of trusted CAs. Without it, a dialler trusts the JVM's default CAs, and a
     * listener trusts no client certificate.
     */
    public Builder trust(Path authorities) {
      this.authorities = Optional.of(authorities);
      return this;
    }

    /** Sets the file of CRLs, in PEM or DER format. An expired CRL remains in force. */
    public Builder revocations(Path lists) {
      revocations = Optional.of(lists);
      return this;
    }

    /**
     * Requires the other side's certificate to have one of these names as its common name or as a
     * subject alternative name. The prefix {@code CN:} restricts a name to the common name, and
     * {@code DNS:} to the hosts for which the certificate is valid. An empty collection, the
     * default, allows every name.
     */
    public Builder allowedNames(Collection<String> names) {
      allowedNames = List.copyOf(names);
      return this;
    }

    /** Sets the name that a server's certificate must have. The default is the dialled host. */
    public Builder serverName(String name) {
      serverName = Optional.of(name);
      return this;
    }

    /**
     * Accepts every certificate. Connections are encrypted, but anyone who can intercept them can
     * impersonate the other side.
     */
    public Builder insecureSkipVerify() {
      verifies = false;
      return this;
    }

    /**
     * Restricts the cipher suites, by their IANA names. A TLS version for which the list has no
     * suite keeps its defaults, which are the suites that HTTP/2 permits.
     */
    public Builder cipherSuites(Collection<String> names) {
      cipherSuites = List.copyOf(names);
      return this;
    }

    /** Sets the oldest and the newest enabled version. The defaults are TLS 1.2 and TLS 1.3. */
    public Builder versions(TlsVersion min, TlsVersion max) {
      this.min = min;
      this.max = max;
      return this;
    }

    /** Sets whether clear text is allowed too. The default is {@link TlsMode#REQUIRE}. */
    public Builder mode(TlsMode mode) {
      this.mode = mode;
      return this;
    }

    /** Enables {@link #autoReload(Duration)} with an interval of five seconds. */
    public Builder autoReload() {
      return autoReload(RELOAD_INTERVAL);
    }

    /**
     * Compares the files before a handshake, at most once per interval, and reloads them if they
     * have changed. Starts no thread. See {@link Tls#reloadIfDue}.
     */
    public Builder autoReload(Duration interval) {
      Checks.argument(interval.isPositive(), "the reload interval must be positive");
      autoReload = Optional.of(interval);
      return this;
    }

    /** Sets the clock for validity periods and intervals. The default is the system clock. */
    public Builder clock(InstantSource clock) {
      this.clock = clock;
      return this;
    }

    /**
     * Reads the files.
     *
     * @throws IOException if a file cannot be used or the options contradict each other. The
     *     message is suitable for showing to the user.
     */
    public Tls load() throws IOException {
      if (!verifies
          && (authorities.isPresent() || revocations.isPresent() || !allowedNames.isEmpty())) {
        throw new IOException(
            "a CA file, a CRL and allowed names have no effect when certificates are not verified;"
                + " remove them, or enable verification");
      }
      Protocols protocols = Protocols.of(min, max, cipherSuites);
      Sources sources =
          new Sources(identity, dialling, authorities, revocations, allowedNames, verifies, keys);
      SharedState state = new SharedState(sources, clock, serverName, autoReload);
      protocols.checkSupportedBy(state.current().context());
      return new Tls(
          state, new ReloadingContext(() -> state.generation().context(), protocols), mode);
    }
  }
}
