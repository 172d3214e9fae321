package dev.trimaran.client;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.base.reflect.ProtobufVersion;
import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.base.tls.TlsKeys;
import dev.trimaran.client.config.ClusterConfig;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.CredentialsFile;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.LocalMember;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.discovery.Clusters;
import dev.trimaran.client.discovery.Locator;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.lock.Namespace;
import dev.trimaran.client.session.Session;
import dev.trimaran.client.transport.ClientConfigs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The settings of a {@link Trimaran} client. Invalid settings fail with {@link TrimaranException}.
 * This class is not thread-safe.
 *
 * <p>Locks, maps and events use the JVM's proxy if {@code https.proxyHost} is set, but the cache
 * and discovery connect directly. To bypass the proxy, list the cluster's hosts in {@code
 * http.nonProxyHosts}, as in {@code -Dhttp.nonProxyHosts='db1|db2|db3'}.
 */
public final class TrimaranBuilder {
  private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
  private static final Duration MIN_SESSION_TTL = Duration.ofSeconds(1);
  private static final Duration MAX_DURATION = Duration.ofDays(1);

  private final Map<Service, Endpoints> servers = new EnumMap<>(Service.class);
  private Map<Service, Endpoints> parameters = Map.of();
  private Optional<Endpoints> seeds = Optional.empty();
  private Optional<Path> directory = Optional.empty();
  private Optional<ClusterConfig> cluster = Optional.empty();
  private Map<Service, Credentials> file = Map.of();
  private Credentials credentials = Credentials.NONE;
  private LocalMember member = LocalMember.NONE;
  private String namespace = "trimaran/";
  private List<String> sharedLocks = List.of();
  private Duration timeout = Duration.ofSeconds(10);
  private Optional<Duration> cacheTimeout = Optional.empty();
  private Duration sessionTtl = Duration.ofSeconds(10);

  TrimaranBuilder() {}

  /**
   * Sets the nodes to ask for the cluster's addresses, as in {@code trimaran://db1,db2:2389}. The
   * port is that of the key-value store, 2379 by default. The scheme {@code trimarans} requires
   * TLS.
   *
   * <p>Addresses that cannot be discovered follow as parameters, as in {@code
   * trimaran://db1?cache=db1:16379&events=db1:12113}.
   *
   * <p>The client checks for new members every 30 seconds.
   */
  public TrimaranBuilder uri(String uri) {
    String scheme = uri.strip().split("://", 2)[0].toLowerCase(Locale.ROOT);
    for (Service other : List.of(Service.CACHE, Service.EVENTS)) {
      if (other.hasScheme(scheme) && !Service.KV.hasScheme(scheme)) {
        throw TrimaranException.invalid(
            "BAD_ENDPOINT",
            "a %s:// URI is an address of the %s, not of a cluster"
                .formatted(scheme, other.title()),
            "pass it to Trimaran.builder().%s(...)"
                .formatted(other == Service.CACHE ? "redis" : "eventStore"));
      }
    }
    String[] parts = uri.strip().split("\\?", 2);
    if (parts.length == 1 || uri.contains("@") || !Endpoints.isClusterUri(uri)) {
      seeds = Optional.of(Endpoints.parse(Service.KV, uri));
      parameters = Map.of();
      return this;
    }
    Credentials required =
        uri.strip().toLowerCase(Locale.ROOT).startsWith("trimarans")
            ? Credentials.NONE.withTls(ClientTls.DEFAULT)
            : Credentials.NONE;
    Map<Service, Endpoints> given = new EnumMap<>(Service.class);
    for (String parameter : parts[1].split("&", -1)) {
      Service service = parameter.startsWith("cache=") ? Service.CACHE : Service.EVENTS;
      require(
          parameter.matches("(cache|events)=[^/?]+") && !given.containsKey(service),
          "the URI has an invalid or repeated parameter",
          "only cache=HOST:PORT,... and events=HOST:PORT,... are supported");
      List<String> addresses =
          Endpoints.parse(service, parameter.substring(parameter.indexOf('=') + 1)).addresses();
      given.put(service, new Endpoints(addresses, required, false, Optional.empty()));
    }
    seeds =
        parts[0].endsWith("://")
            ? Optional.empty()
            : Optional.of(Endpoints.parse(Service.KV, parts[0]));
    parameters = given;
    return this;
  }

  /**
   * Uses the addresses and credentials of a cluster that {@code trimaran up} created, instead of a
   * URI.
   */
  public TrimaranBuilder directory(Path path) {
    directory = Optional.of(path);
    return this;
  }

  /**
   * Uses known addresses and credentials, without discovery.
   *
   * @hidden for Trimaran's own modules
   */
  public TrimaranBuilder cluster(ClusterConfig config) {
    cluster = Optional.of(config);
    return this;
  }

  /**
   * Calls a member in this JVM directly.
   *
   * @hidden for Trimaran's own modules
   */
  public TrimaranBuilder localMember(LocalMember local) {
    member = local;
    return this;
  }

  /**
   * Uses exactly these servers as the key-value store, as in {@code
   * http://etcd1:2379,http://etcd2:2379}.
   */
  public TrimaranBuilder etcd(String endpoints) {
    return server(Service.KV, endpoints);
  }

  /**
   * Uses this server as the cache, as in {@code rediss://user:password@cache1:6379}. Only database
   * 0 is supported.
   */
  public TrimaranBuilder redis(String uri) {
    return server(Service.CACHE, uri);
  }

  /** Uses exactly these Trimaran nodes as the event store, as in {@code db1:2113,db2:2113}. */
  public TrimaranBuilder eventStore(String endpoints) {
    return server(Service.EVENTS, endpoints);
  }

  private TrimaranBuilder server(Service service, String text) {
    Endpoints parsed = Endpoints.parse(service, text);
    require(
        parsed.database().orElse(0) == 0,
        "the cache must use database 0",
        "remove the number from the URI, and separate applications by namespace");
    servers.put(service, parsed);
    return this;
  }

  /**
   * Reads TLS settings and a login for each system from a file in the format of the {@code
   * trimaran} command's {@code --credentials}. The other methods of this builder take precedence
   * over the file.
   */
  public TrimaranBuilder credentials(Path path) {
    file = CredentialsFile.read(path);
    return this;
  }

  /** Enables TLS, and trusts only the certificates in a PEM file. */
  public TrimaranBuilder trustedCertificates(Path path) {
    credentials = credentials.withTrusted(path);
    return this;
  }

  /** Enables TLS, and presents the client certificate in two PEM files. */
  public TrimaranBuilder clientCertificate(Path certificate, Path key) {
    credentials = credentials.withCertificate(certificate, key);
    return this;
  }

  /**
   * Enables TLS with certificates and keys that are held in memory. New connections use the
   * supplier's latest certificates.
   */
  public TrimaranBuilder tlsKeys(Supplier<TlsKeys> keys) {
    credentials = credentials.withTls(credentials.tls().orElse(ClientTls.DEFAULT).withKeys(keys));
    return this;
  }

  /** Authenticates as this user with every system whose own URI contains no password. */
  public TrimaranBuilder login(String user, String password) {
    require(
        !user.isEmpty() && !password.isEmpty(),
        "the user or the password is empty",
        "specify both; the cache's default user is named default");
    credentials = credentials.withLogin(user, password);
    return this;
  }

  /**
   * Sets the key prefix of maps, counters, jobs and caches. The default is {@code trimaran/}. Locks
   * and elections use their names as keys, without the prefix. A name that another namespace is
   * using is therefore rejected, unless it is {@linkplain #sharedLocks shared}.
   */
  public TrimaranBuilder namespace(String prefix) {
    require(
        Utf8.isWellFormed(prefix),
        "the namespace is not valid Unicode",
        "choose a prefix such as billing/");
    namespace = prefix;
    return this;
  }

  /**
   * Sets the names of the locks and elections that this client shares with other namespaces. A name
   * that ends with {@code *} matches every name with that prefix. For any other name, acquiring or
   * observing fails with the code {@code OTHER_NAMESPACE} while another namespace holds it. The
   * holders of etcd's clients have no namespace, and need no declaration.
   */
  public TrimaranBuilder sharedLocks(String... names) {
    sharedLocks = List.of(names);
    return this;
  }

  /**
   * Sets the timeout of a request, including its failover, from 1 millisecond to 1 day. The default
   * is 10 seconds.
   *
   * <p>Discovery on first use can take as long again.
   *
   * <p>At most 256 key-value requests are in flight. Further requests wait, and fail with {@code
   * OVERLOADED} after three quarters of the timeout.
   *
   * <p>The client replaces a silent connection within about two seconds, and keeps its locks and
   * watches. A write that was already sent can fail with {@code OutcomeUnknown}. For the cache, and
   * during a large write, the replacement can take the whole timeout.
   */
  public TrimaranBuilder timeout(Duration duration) {
    timeout = checkedTimeout(duration);
    return this;
  }

  /**
   * Sets the timeout of a request to the cache, which is the general timeout by default. Once keys
   * have been unavailable for this long, calls for them fail at once until the outage ends.
   */
  public TrimaranBuilder cacheTimeout(Duration duration) {
    cacheTimeout = Optional.of(checkedTimeout(duration));
    return this;
  }

  private static Duration checkedTimeout(Duration duration) {
    require(
        duration.compareTo(MIN_TIMEOUT) >= 0 && duration.compareTo(MAX_DURATION) <= 0,
        "the timeout " + duration + " is out of range",
        "use 1 millisecond to 1 day");
    return duration;
  }

  /**
   * Sets how long locks and registrations survive after this client has crashed or lost its
   * connection, in whole seconds from 1 second to 5 minutes. The default is 10 seconds.
   *
   * <p>The default is enough to survive a leader failover or a node that stops responding.
   */
  public TrimaranBuilder sessionTtl(Duration ttl) {
    require(
        ttl.compareTo(MIN_SESSION_TTL) >= 0
            && ttl.compareTo(Session.MAX_TTL) <= 0
            && ttl.toNanosPart() == 0,
        "the session TTL " + ttl + " is not supported",
        "use whole seconds, from 1 second to 5 minutes");
    sessionTtl = ttl;
    return this;
  }

  /** Returns the client. It connects on first use, so the cluster need not be running yet. */
  public Trimaran build() {
    ProtobufVersion.check();
    long sources = Stream.of(seeds, directory, cluster).filter(Optional::isPresent).count();
    require(
        sources <= 1,
        "the client has more than one cluster",
        "set only one of uri and directory, and neither for an embedded member");
    require(
        sources + parameters.size() + servers.size() > 0,
        "the client has no address",
        "set uri, directory, etcd, redis or eventStore");
    Map<Service, ServiceConfig> fixed = new EnumMap<>(Service.class);
    cluster
        .or(() -> directory.map(path -> Clusters.inDirectory(path, timeout)))
        .ifPresent(known ->
            known
                .services()
                .forEach((service, config) ->
                    fixed.put(
                        service,
                        config(config.addresses(), merge(given(service), config.credentials())))));
    parameters.forEach((service, endpoints) -> fixed.put(service, config(service, endpoints)));
    servers.forEach((service, endpoints) -> fixed.put(service, config(service, endpoints)));
    Map<Service, Credentials> logins = new EnumMap<>(Service.class);
    Stream.of(Service.values()).forEach(service -> logins.put(service, given(service)));
    var locator = new Locator(fixed, seeds.map(nodes -> config(Service.KV, nodes)), logins);
    return new ClusterClient(
        locator,
        member,
        new Namespace(namespace, sharedLocks),
        timeout,
        cacheTimeout.orElse(timeout),
        sessionTtl);
  }

  private ServiceConfig config(Service service, Endpoints endpoints) {
    Credentials merged = merge(endpoints.credentials(), given(service));
    require(
        !endpoints.isClearText() || !merged.usesTls(),
        "the URI of the " + service.title() + " asks for clear text, but TLS is configured",
        "use a scheme with TLS, such as https or rediss, or remove the TLS settings");
    return config(endpoints.addresses(), merged);
  }

  private ServiceConfig config(List<String> addresses, Credentials merged) {
    if (merged.usesTls()) {
      ClientConfigs.sslContext(merged); // Reports an unusable file now, not at the first request.
    }
    return new ServiceConfig(addresses, merged, timeout);
  }

  private Credentials given(Service service) {
    return merge(credentials, file.getOrDefault(service, Credentials.NONE));
  }

  private static Credentials merge(Credentials preferred, Credentials defaults) {
    Credentials login = preferred.hasLogin() || !preferred.user().isEmpty() ? preferred : defaults;
    Optional<ClientTls> tls =
        preferred.tls().map(files -> files.orElse(defaults.tls().orElse(files))).or(defaults::tls);
    require(
        login.hasLogin() || login.user().isEmpty(),
        "a URI contains a user without a password",
        "write user:password@host, or :password@host for the cache's default user");
    return new Credentials(tls, login.user(), login.password());
  }

  private static void require(boolean condition, String message, String hint) {
    if (!condition) {
      throw TrimaranException.usage(message, hint);
    }
  }
}
