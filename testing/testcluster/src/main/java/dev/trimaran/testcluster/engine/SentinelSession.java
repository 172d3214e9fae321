package dev.trimaran.testcluster.engine;

import static dev.trimaran.testcluster.spi.ClusterPlan.SENTINEL_MASTER_NAME;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.model.RedisVersion;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.testcluster.engine.Replication.Status;
import dev.trimaran.testcluster.engine.Replication.Topology;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** A client's connection to a Sentinel, with the commands that client libraries use. */
final class SentinelSession {

  private static final String HOST = Relay.LOOPBACK.getHostAddress();
  private static final String OK = "+OK\r\n";

  private final Socket client;
  private final SentinelServers servers;
  private final Object output = new Object();
  private final Set<String> channels = new CopyOnWriteArraySet<>();
  private final Set<String> patterns = new CopyOnWriteArraySet<>();
  private volatile boolean isResp3;

  /** The primary's port in the last reply to a lookup, or 0 once the client has subscribed. */
  private int reportedPort;

  SentinelSession(Socket client, SentinelServers servers) {
    this.client = client;
    this.servers = servers;
  }

  /** Answers requests until the connection ends. */
  void serve() {
    try (client) {
      client.setTcpNoDelay(true);
      var in = new BufferedInputStream(client.getInputStream());
      for (Resp request = Resp.read(in); request != null; request = Resp.read(in)) {
        List<String> words = request.words();
        if (!words.isEmpty()) {
          String name = words.getFirst().toLowerCase(Locale.ROOT);
          send(answer(name, words.subList(1, words.size())));
          if (name.matches("p?subscribe")) {
            publishMissedSwitch();
          } else if (name.equals("quit")) {
            return;
          }
        }
      }
    } catch (IOException e) {
      // The client has disconnected, or the cluster is stopping.
    }
  }

  void close() {
    Connection.close(client);
  }

  /**
   * Failovers are immediate here, so one can fall between a client's lookup and its subscription.
   */
  private void publishMissedSwitch() {
    int port = servers.topology().primary().port();
    if (reportedPort != 0 && reportedPort != port) {
      publishSwitch(reportedPort, port);
    }
    reportedPort = 0;
  }

  void publishSwitch(int oldPort, int newPort) {
    publish(
        "+switch-master",
        "%s %s %s %s %s".formatted(SENTINEL_MASTER_NAME, HOST, oldPort, HOST, newPort));
  }

  /**
   * Announces the replicas that are new, have gone down or have returned. After a failover, all are
   * new.
   */
  void publishReplicas(Topology before, Topology after) {
    boolean areNew = before.epoch() != after.epoch();
    for (Status replica : after.replicas()) {
      String details =
          "slave %1$s:%2$s %1$s %2$s @ %3$s %1$s %4$s"
              .formatted(HOST, replica.port(), SENTINEL_MASTER_NAME, after.primary().port());
      if (areNew) {
        publish("+slave", details);
      }
      boolean wasUp = areNew || before.nodes().get(after.nodes().indexOf(replica)).isUp();
      if (replica.isUp() != wasUp) {
        publish(wasUp ? "+sdown" : "-sdown", details);
      }
    }
  }

  private void publish(String channel, String message) {
    if (channels.contains(channel)) {
      send(push(List.of("message", channel, message)));
    }
    for (String pattern : patterns) {
      if (Pattern.matches(view(pattern), view(channel))) {
        send(push(List.of("pmessage", pattern, channel, message)));
      }
    }
  }

  private static View view(String text) {
    return new View().of(text.getBytes(ISO_8859_1));
  }

  private void send(String reply) {
    synchronized (output) {
      try {
        client.getOutputStream().write(reply.getBytes(ISO_8859_1));
      } catch (IOException e) {
        close();
      }
    }
  }

  private String answer(String name, List<String> arguments) {
    String first = arguments.isEmpty() ? "" : arguments.getFirst();
    return switch (name) {
      case "sentinel" -> sentinel(first.toLowerCase(Locale.ROOT), arguments);
      case "hello" -> hello(first);
      case "ping" -> ping(first);
      case "quit" -> OK;
      case "client" -> first.matches("(?i)setname|setinfo") ? OK : unknown("client " + first);
      case "role" -> encode(List.of("sentinel", List.of(SENTINEL_MASTER_NAME)));
      case "info" -> encode(info());
      case "subscribe" -> subscribe(name, channels, arguments);
      case "psubscribe" -> subscribe(name, patterns, arguments);
      case "unsubscribe" -> unsubscribe(name, channels, arguments);
      case "punsubscribe" -> unsubscribe(name, patterns, arguments);
      default -> unknown(name);
    };
  }

  private static String unknown(String command) {
    return "-ERR unknown command '"
        + command.replaceAll("\\s", " ")
        + "' for the test cluster's Sentinel, which only locates the primary; redisUri() serves data\r\n";
  }

  private static String wrongArity(String command) {
    return "-ERR wrong number of arguments for '" + command + "' command\r\n";
  }

  private String ping(String message) {
    if (!isResp3 && subscriptions() > 0) {
      return encode(List.of("pong", message));
    }
    return message.isEmpty() ? "+PONG\r\n" : encode(message);
  }

  private String hello(String version) {
    if (!version.matches("[23]?")) {
      return "-NOPROTO unsupported protocol version\r\n";
    }
    if (!version.isEmpty()) {
      isResp3 = version.equals("3");
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("server", "redis");
    fields.put("version", RedisVersion.TEXT);
    fields.put("proto", isResp3 ? 3 : 2);
    fields.put("id", client.getPort());
    fields.put("mode", "sentinel");
    fields.put("modules", List.of());
    return encode(fields);
  }

  private String info() {
    Topology topology = servers.topology();
    return """
    # Server
    redis_version:%s
    redis_mode:sentinel

    # Sentinel
    sentinel_masters:1
    master0:name=%s,status=%s,address=%s:%s,slaves=%s,sentinels=%s
    """
        .formatted(
            RedisVersion.TEXT,
            SENTINEL_MASTER_NAME,
            topology.primary().isUp() ? "ok" : "odown",
            HOST,
            topology.primary().port(),
            topology.replicas().size(),
            servers.sentinelPorts().size())
        .replace("\n", "\r\n");
  }

  private int subscriptions() {
    return channels.size() + patterns.size();
  }

  private String subscribe(String command, Set<String> subscribed, List<String> names) {
    var replies = new StringBuilder();
    for (String name : names) {
      subscribed.add(name);
      replies.append(push(List.of(command, name, subscriptions())));
    }
    return names.isEmpty() ? wrongArity(command) : replies.toString();
  }

  private String unsubscribe(String command, Set<String> subscribed, List<String> names) {
    var replies = new StringBuilder();
    for (String name : names.isEmpty() ? List.copyOf(subscribed) : names) {
      subscribed.remove(name);
      replies.append(push(List.of(command, name, subscriptions())));
    }
    return replies.isEmpty() ? push(List.of(command, "", subscriptions())) : replies.toString();
  }

  private String sentinel(String subcommand, List<String> arguments) {
    Topology topology = servers.topology();
    if (subcommand.equals("masters")) {
      return encode(List.of(primary(topology)));
    }
    if (!subcommand.matches("get-master-addr-by-name|master|replicas|slaves|sentinels|failover")) {
      return unknown("sentinel " + subcommand);
    }
    if (arguments.size() != 2) {
      return wrongArity("sentinel|" + subcommand);
    }
    if (!arguments.get(1).equals(SENTINEL_MASTER_NAME)) {
      return "-ERR No such master with that name; use " + SENTINEL_MASTER_NAME + "\r\n";
    }
    return switch (subcommand) {
      case "master" -> encode(primary(topology));
      case "replicas", "slaves" ->
          encode(topology.replicas().stream().map(each -> replica(each, topology)).toList());
      case "sentinels" ->
          encode(
              servers.sentinelPorts().stream()
                  .filter(port -> port != client.getLocalPort())
                  .map(port -> instance(port, "sentinel", true))
                  .toList());
      case "failover" ->
          servers.failOver() ? OK : "-NOGOODSLAVE No suitable replica to promote\r\n";
      default -> {
        reportedPort = topology.primary().port();
        yield encode(List.of(HOST, Integer.toString(reportedPort)));
      }
    };
  }

  private static Map<String, String> instance(int port, String role, boolean isUp) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("name", HOST + ":" + port);
    fields.put("ip", HOST);
    fields.put("port", Integer.toString(port));
    fields.put("runid", String.format(Locale.ROOT, "%040x", port));
    fields.put("flags", isUp ? role : "s_down," + role + ",disconnected");
    fields.put("role-reported", role);
    return fields;
  }

  private Map<String, String> primary(Topology topology) {
    Status primary = topology.primary();
    int sentinels = servers.sentinelPorts().size();
    Map<String, String> fields = instance(primary.port(), "master", primary.isUp());
    fields.put("name", SENTINEL_MASTER_NAME);
    fields.put("config-epoch", Long.toString(topology.epoch()));
    fields.put("num-slaves", Integer.toString(topology.replicas().size()));
    fields.put("num-other-sentinels", Integer.toString(sentinels - 1));
    fields.put("quorum", Integer.toString(sentinels / 2 + 1));
    return fields;
  }

  private static Map<String, String> replica(Status replica, Topology topology) {
    Map<String, String> fields = instance(replica.port(), "slave", replica.isUp());
    fields.put("master-link-status", replica.isUp() ? "ok" : "err");
    fields.put("master-host", HOST);
    fields.put("master-port", Integer.toString(topology.primary().port()));
    fields.put("slave-repl-offset", Long.toString(replica.offset()));
    return fields;
  }

  private String encode(Object value) {
    return RespText.encode(value, isResp3);
  }

  private String push(List<?> message) {
    return isResp3 ? ">" + encode(message).substring(1) : encode(message);
  }
}
