package dev.trimaran.server.tls;

import dev.trimaran.base.tls.ClientTls.Identity;
import dev.trimaran.base.tls.Issuers;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsMode;
import dev.trimaran.base.tls.TlsProblem;
import dev.trimaran.base.tls.TlsProblem.Kind;
import dev.trimaran.base.tls.TlsVersion;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.SecurityConfig;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.config.TlsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Loads the configured certificates, and checks them as the other side of a connection would.
 *
 * <p>A problem stops the node only if connections are certain to fail. Otherwise it is a warning:
 *
 * <ol>
 *   <li>A client port's certificate need not cover the advertised hosts, because clients may come
 *       through a load balancer or override the name.
 *   <li>The peer certificate must cover the peer address only at the first start of a node that has
 *       peers. Later, the member list has the address, and the settings may be out of date.
 *   <li>The allowed names need not include this node's own, because each node may list the others.
 *   <li>{@code cache.tls-*} and {@code events.tls-*} were released without these checks, and a node
 *       that started with them before must still start after an upgrade.
 * </ol>
 */
final class CertificateLoader {

  private final ServerConfig config;
  private final List<String> warnings;

  /** Creates a loader that adds the problems that do not stop the node to {@code warnings}. */
  CertificateLoader(ServerConfig config, List<String> warnings) {
    this.config = config;
    this.warnings = warnings;
  }

  /** Loads the {@code tls.*} settings. */
  CertificateSet clients(TlsConfig settings) throws IOException {
    List<HostPort> addresses = new ArrayList<>();
    if (config.roles().contains(Role.KV)) {
      addresses.addAll(config.client().advertise());
    }
    if (config.roles().contains(Role.EVENTS) && isShared(config.security().events())) {
      addresses.add(config.events().advertise());
    }
    if (isShared(config.security().cache())) {
      config.cache().ring().ifPresent(ring -> addresses.add(parse(ring.node().facts().cluster())));
    }
    List<String> hosts =
        hosts(addresses.stream().filter(address -> address.scheme() != HostPort.Scheme.HTTP));
    Optional<SelfSigned> selfSigned =
        selfSigned(settings, "client", Stream.concat(addresses.stream(), listenAddresses()));
    selfSigned.ifPresent(own ->
        warnings.add(
            "the client ports use the self-signed certificate %s. Connections are encrypted, but"
                    .formatted(own.files().certificate())
                + " the node's identity is unverified unless clients trust that file"));
    return load(
        "client",
        builder(settings, selfSigned),
        selfSigned,
        tls -> tls.checkAsServer(hosts),
        kind -> kind != Kind.WRONG_HOST);
  }

  private boolean isShared(Optional<TlsConfig> role) {
    return role.equals(config.security().clients());
  }

  /** Loads {@code cache.tls-*} or {@code events.tls-*}. */
  CertificateSet role(String name, TlsConfig settings) throws IOException {
    return load(
        name,
        builder(settings, Optional.empty()),
        Optional.empty(),
        tls -> tls.checkAsServer(List.of()),
        _ -> false);
  }

  /** Loads the {@code peer.tls-*} settings. */
  CertificateSet peers(TlsConfig settings) throws IOException {
    List<HostPort> addresses = new ArrayList<>();
    if (config.runsRaftGroup()) {
      addresses.add(config.selfSpec().peers().getFirst());
    }
    config.cache().ring().ifPresent(ring -> addresses.add(parse(ring.node().facts().bus())));
    Optional<SelfSigned> selfSigned = selfSigned(settings, "peer", addresses.stream());
    Tls.Builder builder = builder(settings, selfSigned);
    if (selfSigned.isPresent()) {
      builder.insecureSkipVerify();
      warnings.add(
          "the peer port uses a self-signed certificate. Connections between nodes are encrypted,"
              + " but unverified: anyone who can reach the port can act as a node");
    }
    List<String> hosts = hosts(addresses.stream());
    boolean isDialledThere =
        !config.runsRaftGroup()
            || (!config.otherPeers().isEmpty()
                && !Files.exists(config.member().dataDir().resolve("member/cluster")));
    return load(
        "peer",
        builder,
        selfSigned,
        tls -> tls.checkAsPeer(hosts),
        kind -> kind != Kind.NAME_NOT_ALLOWED && (kind != Kind.WRONG_HOST || isDialledThere));
  }

  /**
   * Loads the TLS with which the dashboard connects to the other nodes' dashboards. It differs from
   * the listeners' TLS, whose allowed names are those of clients and would reject a server.
   */
  CertificateSet dashboardDialer(TlsConfig settings, Optional<Identity> selfSigned)
      throws IOException {
    Identity own =
        settings.clientIdentity().or(settings::identity).or(() -> selfSigned).orElseThrow();
    Tls.Builder builder = builder(settings).identity(own.certificate(), own.key());
    if (selfSigned.isPresent()) {
      builder.insecureSkipVerify();
    } else {
      settings
          .authorities()
          .or(() -> config.security().peers().flatMap(TlsConfig::authorities))
          .ifPresent(builder::trust);
      settings.revocations().ifPresent(builder::revocations);
    }
    boolean isPresented = settings.clientAuth() != TlsConfig.ClientAuth.NONE;
    return load(
        "dashboard",
        builder,
        Optional.empty(),
        tls -> isPresented ? tls.checkAsClient() : List.of(),
        _ -> false);
  }

  /**
   * Warns if the peer port trusts the certificates of any CA that signs client certificates. One
   * such CA in the bundle is enough, and so is an intermediate CA below a CA of the peers.
   */
  void warnIfClientsCanBePeers(CertificateSet clients, TlsConfig settings, CertificateSet peers) {
    if (settings.clientAuth() != TlsConfig.ClientAuth.NONE
        && config.security().peers().orElseThrow().names().isEmpty()
        && clients.tls().authorities().stream().anyMatch(each -> isTrustedBy(peers, each))) {
      warnings.add(
          ("a CA in %s signs client certificates and is also trusted for peers, so any client with"
                  + " a certificate can act as a node and bypass all permissions. Use a separate CA"
                  + " for nodes, or list their names in --peer-tls-names (in etcd's flags,"
                  + " --peer-cert-allowed-cn)")
              .formatted(settings.authorities().orElseThrow()));
    }
  }

  private static boolean isTrustedBy(CertificateSet set, X509Certificate authority) {
    return set.tls().authorities().stream()
        .anyMatch(trusted ->
            trusted.getPublicKey().equals(authority.getPublicKey())
                || Issuers.hasSigned(trusted, authority));
  }

  private CertificateSet load(
      String name,
      Tls.Builder builder,
      Optional<SelfSigned> selfSigned,
      Function<Tls, List<TlsProblem>> check,
      Predicate<Kind> isFatal)
      throws IOException {
    Tls tls;
    try {
      if (selfSigned.isPresent()) {
        selfSigned.get().ensure(Instant.now());
      }
      tls = builder.load();
    } catch (IOException e) {
      throw new IOException(name + " TLS: " + e.getMessage(), e);
    }
    List<String> errors = new ArrayList<>();
    for (TlsProblem problem : check.apply(tls)) {
      boolean stops = problem.kind() != Kind.CRL && isFatal.test(problem.kind());
      (stops ? errors : warnings).add(name + " TLS: " + problem.message());
    }
    if (!errors.isEmpty()) {
      throw new IOException(String.join("; ", errors));
    }
    return new CertificateSet(name, tls, selfSigned, check);
  }

  private Tls.Builder builder(TlsConfig settings, Optional<SelfSigned> selfSigned) {
    Identity own = settings.identity().orElseGet(() -> selfSigned.orElseThrow().files());
    Tls.Builder builder =
        builder(settings).identity(own.certificate(), own.key()).allowedNames(settings.names());
    settings
        .clientIdentity()
        .ifPresent(files -> builder.clientIdentity(files.certificate(), files.key()));
    settings.authorities().ifPresent(builder::trust);
    settings.revocations().ifPresent(builder::revocations);
    return builder;
  }

  private Tls.Builder builder(TlsConfig settings) {
    SecurityConfig.Protocols protocols = config.security().protocols();
    return Tls.builder()
        .mode(settings.isOptional() ? TlsMode.OPTIONAL : TlsMode.REQUIRE)
        .cipherSuites(protocols.cipherSuites())
        .versions(
            TlsVersion.parse(protocols.versions().getFirst()),
            TlsVersion.parse(protocols.versions().getLast()));
  }

  private Optional<SelfSigned> selfSigned(
      TlsConfig settings, String name, Stream<HostPort> addresses) {
    if (settings.identity().isPresent()) {
      return Optional.empty();
    }
    List<String> hosts =
        Stream.concat(hosts(addresses).stream(), Stream.of("localhost", "127.0.0.1", "::1"))
            .distinct()
            .toList();
    return Optional.of(
        new SelfSigned(
            config.member().dataDir().resolve(ServerTls.DIRECTORY),
            name,
            hosts,
            config.security().selfSignedYears()));
  }

  private Stream<HostPort> listenAddresses() {
    return Stream.of(
            config.client().listen().stream(),
            config.client().metricsListen().stream(),
            config.inspection().dashboard().map(ServerConfig.Dashboard::listen).stream(),
            config.cache().config().listeners().addresses().stream()
                .map(address -> new HostPort(address.getHostString(), address.getPort())),
            Stream.of(config.events().listen()))
        .flatMap(Function.identity());
  }

  private static List<String> hosts(Stream<HostPort> addresses) {
    return addresses.filter(each -> !each.isWildcard()).map(HostPort::host).distinct().toList();
  }

  private static HostPort parse(String address) {
    return HostPort.parse("an advertised address", address);
  }
}
