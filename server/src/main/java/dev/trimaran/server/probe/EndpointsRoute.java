package dev.trimaran.server.probe;

import dev.trimaran.base.hosting.Release;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.HttpRoute;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reports the advertised addresses of this node's roles, so that a client needs only one address.
 * The route requires no authentication, and therefore does not name the other members.
 */
public final class EndpointsRoute {

  public static final String PATH = "/endpoints";

  /** Lets a client check that two ports belong to the same process. It is not a secret. */
  private static final long INCARNATION = System.nanoTime();

  private static final String VERSION = Release.version();

  private EndpointsRoute() {}

  /** Returns the route for the port of the given role. */
  public static HttpRoute of(ServerConfig config, Role responder) {
    return query -> CompletableFuture.completedFuture(HttpReply.json(200, json(config, responder)));
  }

  private static String json(ServerConfig config, Role responder) {
    Map<String, Object> fields = new TreeMap<>();
    fields.put("incarnation", Long.toHexString(INCARNATION));
    fields.put("version", VERSION);
    fields.put("responder", responder.name().toLowerCase(Locale.ROOT));
    for (Role role : config.roles()) {
      fields.put(role.name().toLowerCase(Locale.ROOT), addresses(config, role));
    }
    if (config.roles().contains(Role.CACHE) && config.cache().ring().isPresent()) {
      fields.put("cacheMode", "ring");
    }
    return JsonMapper.shared().writeValueAsString(fields);
  }

  private static List<String> addresses(ServerConfig config, Role role) {
    return switch (role) {
      case KV -> config.client().advertise().stream().map(HostPort::toString).toList();
      case EVENTS -> List.of(config.events().advertise().toString());
      case CACHE ->
          config
              .cache()
              .ring()
              .map(ring -> List.of(ring.node().facts().plain()))
              .orElseGet(() ->
                  config.cache().config().listeners().addresses().stream()
                      .map(each -> new HostPort(each.getHostString(), each.getPort()).toString())
                      .toList());
    };
  }
}
