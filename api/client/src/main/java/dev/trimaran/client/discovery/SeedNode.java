package dev.trimaran.client.discovery;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Address;
import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.client.cache.RingReply;
import dev.trimaran.client.cache.SingleRequest;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.client.transport.JsonTrees;
import dev.trimaran.client.transport.TransportErrors;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node that has reported the addresses of its systems. Three rules keep a password or a backup
 * from going to the wrong server:
 *
 * <ol>
 *   <li>If the node was asked over TLS, all discovered addresses are used with TLS.
 *   <li>A wildcard or loopback address is meaningful only on the node's machine. It is not used if
 *       the node was reached through a forwarded port, as with a container or a tunnel.
 *   <li>A discovered port of the key-value store or the event store must return the same report
 *       before it receives a login.
 * </ol>
 */
public final class SeedNode {

  private static final String GIVE_ADDRESSES = "specify the address of each system";

  private final ServiceConfig seeds;
  private final String address;
  private final Map<?, ?> report;

  SeedNode(ServiceConfig seeds, String address, Map<?, ?> report) {
    this.seeds = seeds;
    this.address = address;
    this.report = report;
  }

  /**
   * Asks the first node that responds. No login is sent.
   *
   * @param seeds ports of the key-value store or of the event store
   * @throws TrimaranException if no node responds, or with the reason {@code UNSUPPORTED} if the
   *     servers are older releases or other products
   */
  public static SeedNode ask(ServiceConfig seeds) {
    TrimaranException failure = null;
    for (String address : seeds.addresses()) {
      try {
        return new SeedNode(seeds, address, report(address, seeds));
      } catch (TrimaranException e) {
        failure = failure == null || failure.isTransient() ? e : failure;
      }
    }
    throw Objects.requireNonNull(failure);
  }

  /** Describes an older release or an etcd, of which only the key-value store can be discovered. */
  static SeedNode withoutReport(ServiceConfig seed) {
    String store = Service.KV.key();
    return new SeedNode(
        seed,
        seed.addresses().getFirst(),
        Map.of("responder", store, store, nodes(Service.KV, seed)));
  }

  private static Map<?, ?> report(String address, ServiceConfig config) {
    Map<?, ?> report = json(address, "/endpoints", config);
    if (!report.containsKey("incarnation")) {
      throw unsupported(
          address + " does not report its addresses: it is not a client port of Trimaran");
    }
    return report;
  }

  /** Returns the JSON object at a path, or an empty map if the server has no such page. */
  private static Map<?, ?> json(String address, String path, ServiceConfig config) {
    Credentials anonymous = config.credentials().withoutLogin();
    HttpConnection.Response response;
    try {
      response = new HttpConnection(address, anonymous, config.timeout()).get(path);
    } catch (IOException e) {
      throw config.advise(
          TransportErrors.of(List.of(address), anonymous, e)
              .orElseGet(() ->
                  TrimaranException.unreachable(
                      "cannot reach " + address + ": " + Failures.reason(e),
                      "check that the node is running, and that this is the port of its key-value store"
                          + " or event store")));
    }
    if (response.statusCode() == HttpURLConnection.HTTP_UNAVAILABLE) {
      throw TrimaranException.unavailable(
          address + " is not ready", "try again when it has started");
    }
    if (response.statusCode() == HttpURLConnection.HTTP_BAD_REQUEST
        && !anonymous.usesTls()
        && TransportErrors.acceptsTls(address)) {
      throw config.advise(TransportErrors.tlsRequired(address));
    }
    return JsonTrees.object(response.body());
  }

  /** Returns whether the node runs a system. All members of a cluster run the same systems. */
  public boolean runs(Service service) {
    return report.containsKey(service.key());
  }

  /**
   * Returns the settings of a system, with this node's address first and then those of the other
   * nodes. If the system does not list its nodes to this user, the result has only this node.
   *
   * @param settings adds the credentials and the timeout to this node's address; called once
   * @throws TrimaranException if the node has no usable address for the system
   */
  public ServiceConfig locate(Service service, Function<Endpoints, ServiceConfig> settings) {
    String own = address(service);
    boolean usesTls = seeds.credentials().usesTls();
    Credentials required = usesTls ? Credentials.NONE.withTls(ClientTls.DEFAULT) : Credentials.NONE;
    ServiceConfig config =
        settings.apply(new Endpoints(List.of(own), required, false, Optional.empty()));
    Checks.argument(
        !usesTls || config.credentials().usesTls(),
        "a system that was discovered over TLS must use TLS");
    if (service != Service.CACHE && !own.equals(address) && !isSameNode(report(own, config))) {
      throw unsupported(
          address
              + " advertises its "
              + service.title()
              + " at "
              + own
              + ", but another node responds there");
    }
    List<String> listed = nodes(service, config);
    boolean isRingHidden =
        service == Service.CACHE && listed.isEmpty() && "ring".equals(report.get("cacheMode"));
    Stream<String> others =
        (isRingHidden ? cachesOfMembers() : listed.stream()).filter(this::isUsable);
    return config.withAddresses(Stream.concat(Stream.of(own), others).distinct().toList());
  }

  /** Returns this node as one of the given seeds. */
  SeedNode among(ServiceConfig all) {
    return new SeedNode(all, address, report);
  }

  /** Asks each member for its own cache, because this user may not list the ring. */
  private Stream<String> cachesOfMembers() {
    Stream<String> members =
        nodes(Service.KV, seeds.withAddresses(List.of(address))).stream().filter(this::isUsable);
    List<String> others =
        Stream.concat(members, seeds.addresses().stream())
            .distinct()
            .filter(other -> !other.equals(address))
            .toList();
    // Silent members must not use up the time of the whole discovery.
    ServiceConfig brief =
        seeds.withTimeout(seeds.timeout().dividedBy(4L * Math.max(1, others.size())));
    return others.stream()
        .flatMap(other -> {
          try {
            return Stream.of(ask(brief.withAddresses(List.of(other))).address(Service.CACHE));
          } catch (TrimaranException e) {
            return Stream.empty(); // A later discovery adds it.
          }
        });
  }

  /** Returns the address at which this client can reach a system of this node. */
  String address(Service service) {
    if (!runs(service)) {
      throw unsupported(address + " runs no " + service.title());
    }
    if (service.key().equals(report.get("responder"))) {
      return address;
    }
    return advertised(service).stream()
        .filter(Endpoints::isAddress)
        .map(each ->
            isWildcard(each) && isDirect()
                ? Address.format(host(address), Address.parse(each).port())
                : each)
        .filter(this::isUsable)
        .findFirst()
        .orElseThrow(() ->
            unsupported(
                    address
                        + " advertises its "
                        + service.title()
                        + " at "
                        + advertised(service)
                        + ", which cannot be used from here")
                .withHint("configure an advertised address on the node, or " + GIVE_ADDRESSES));
  }

  private List<String> advertised(Service service) {
    return list(report.get(service.key())).stream().map(String::valueOf).toList();
  }

  /** Nodes that run in one JVM share an incarnation, but have different addresses. */
  private boolean isSameNode(Map<?, ?> other) {
    return Stream.of("incarnation", Service.KV.key(), Service.EVENTS.key())
        .allMatch(field -> Objects.equals(report.get(field), other.get(field)));
  }

  /** Returns whether the node was reached at a port number that it knows as its own. */
  private boolean isDirect() {
    return list(report.get(String.valueOf(report.get("responder")))).stream()
        .anyMatch(each -> String.valueOf(each).endsWith(":" + Address.parse(address).port()));
  }

  private boolean isUsable(String other) {
    return Endpoints.isAddress(other)
        && !isWildcard(other)
        && (!isLoopback(other) || isLoopback(address) && isDirect());
  }

  private static List<String> nodes(Service service, ServiceConfig config) {
    try {
      return switch (service) {
        case KV -> memberUrls(config).map(url -> url.replaceFirst("^https?://", "")).toList();
        case EVENTS ->
            list(json(config.addresses().getFirst(), "/gossip", config).get("members")).stream()
                .map(member -> gossipAddress((Map<?, ?>) member))
                .toList();
        case CACHE ->
            RingReply.of(SingleRequest.send(config, "RING", "SHOW")).parts("nodes").stream()
                .map(node -> node.text("plain"))
                .toList();
      };
    } catch (TrimaranException | KvException e) {
      // A standalone cache has no ring. Any lasting failure is reported by the caller's own
      // request.
      return List.of();
    }
  }

  /**
   * Tries the JSON gateway first, so that an application that uses only the cache does not load
   * gRPC.
   */
  private static Stream<String> memberUrls(ServiceConfig config) {
    try {
      var gateway =
          new HttpConnection(
              config.addresses().getFirst(), config.credentials().withoutLogin(), config.timeout());
      if (JsonTrees.object(gateway.post("/v3/cluster/member/list", "{}").body()).get("members")
          instanceof List<?> members) {
        return members.stream()
            .flatMap(member -> list(((Map<?, ?>) member).get("clientURLs")).stream())
            .map(String::valueOf);
      }
    } catch (IOException _) {
      // The server may have no gateway.
    }
    var settings =
        KvClientConfig.of(config.addresses()).withTimeout(config.timeout()).withoutWaiting();
    try (KvClient client = ClientConfigs.kvClient(settings, config.credentials())) {
      return KvClient.join(client.members()).getMembersList().stream()
          .flatMap(member -> member.getClientURLsList().stream());
    }
  }

  private static String gossipAddress(Map<?, ?> member) {
    return Address.format(
        String.valueOf(member.get("httpEndPointIp")),
        String.valueOf(member.get("httpEndPointPort")));
  }

  private static List<?> list(@Nullable Object value) {
    return value instanceof List<?> list ? list : List.of();
  }

  private static String host(String address) {
    return Address.parse(address).host();
  }

  private static boolean isWildcard(String address) {
    return host(address).matches("0\\.0\\.0\\.0|[0:]*:[0:]*");
  }

  private static boolean isLoopback(String address) {
    return host(address).matches("(?i)localhost|127\\.[\\d.]+|[0:]*:[0:]*1");
  }

  private static TrimaranException unsupported(String message) {
    return new Rejected(Rejected.Reason.UNSUPPORTED, "NO_DISCOVERY", message, GIVE_ADDRESSES);
  }
}
