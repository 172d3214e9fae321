package dev.trimaran.testcluster.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.base.resp.RespStream;
import dev.trimaran.testcluster.engine.Replication.Role;
import dev.trimaran.testcluster.engine.Replication.Status;
import dev.trimaran.testcluster.engine.Replication.Topology;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Presents a standalone cache as a Redis primary or replica. It lies between a {@link
 * RedisConnection} and the server.
 *
 * <p>A request that the server cannot answer is replaced with one whose reply contains a random
 * marker, and that reply is replaced in turn. The server thus keeps the replies in order, also in
 * pipelines and transactions.
 */
final class ReplicationConnection extends Connection {

  private static final String HOST = Relay.LOOPBACK.getHostAddress();
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final String READONLY = "READONLY You can't write against a read only replica.";
  private static final String MARKER = UUID.randomUUID().toString();
  private static final Pattern ECHO =
      Pattern.compile("\\$\\d+\r\n" + MARKER + " (?:ROLE|WAIT (\\d+) (\\d+))\r\n");
  private static final Pattern INFO = Pattern.compile("([$=])(\\d+)\r\n(?=(?:txt:)?# [A-Z])");
  private static final String HELLO_ROLE = "$4\r\nrole\r\n$6\r\nmaster\r\n$7\r\nmodules";
  private static final Pattern REJECTED_WRITE =
      Pattern.compile(
          "(?m)^-ERR (unknown command '"
              + MARKER
              + ".*"
              + "|Write commands are not allowed from read-only scripts\\."
              + "|Can not execute a script with write flag.*)");

  private final Node node;
  private final Replication replication;
  private final Map<String, List<String>> flags = new HashMap<>();

  /** Prevents the rewriting of a stored value that resembles the reply to INFO. */
  private final AtomicInteger pendingInfos = new AtomicInteger();

  private volatile boolean isReplica;
  private volatile boolean hasClientLeft;

  ReplicationConnection(Socket client, Node node, Replication replication) {
    super(client, node.gate);
    this.node = node;
    this.replication = replication;
  }

  /** Relays the connection until it ends. */
  void serve() {
    Replication.Route route = replication.open(node, this);
    isReplica = route.role() != Role.PRIMARY;
    try {
      run(route.port());
    } finally {
      replication.closed(node, this);
    }
  }

  @Override
  void forwardRequests() throws IOException {
    var in = new BufferedInputStream(client.getInputStream());
    for (Resp request = Resp.read(in); request != null; request = Resp.read(in)) {
      byte[] bytes = request.words().isEmpty() ? request.bytes() : translate(request);
      send(server, bytes, bytes.length);
    }
    hasClientLeft = true;
  }

  private byte[] translate(Resp request) throws IOException {
    List<String> words = request.words();
    String name = words.getFirst().toUpperCase(Locale.ROOT);
    if (name.equals("INFO")) {
      pendingInfos.incrementAndGet();
    } else if (name.equals("ROLE") || name.equals("WAIT")) {
      String command = String.join(" ", words).toUpperCase(Locale.ROOT);
      if (command.matches("ROLE|WAIT \\d{1,18} \\d{1,18}")) {
        return RespStream.encode(List.of("ECHO", MARKER + " " + command));
      }
    } else if (isReplica) {
      return translateOnReplica(name, request);
    }
    return request.bytes();
  }

  private byte[] translateOnReplica(String name, Resp request) throws IOException {
    boolean isScript = name.matches("EVAL|EVALSHA|FCALL");
    List<String> properties = flags(name, request.words());
    if (isScript || name.equals("EXEC") || properties.contains("readonly")) {
      replication.catchUp(node::equals);
    }
    if (isScript) {
      return new String(request.bytes(), ISO_8859_1)
          .replaceFirst("(?i)" + name, name + "_RO")
          .replaceFirst("^(\\*\\d+\r\n\\$)\\d+", "$1" + (name + "_RO").length())
          .getBytes(ISO_8859_1);
    }
    // An unknown command also aborts an open transaction, as a rejected write does.
    return properties.contains("write") ? RespStream.encode(List.of(MARKER)) : request.bytes();
  }

  private List<String> flags(String name, List<String> words) throws IOException {
    List<String> own = commandInfo(name);
    String prefix = name.toLowerCase(Locale.ROOT) + "|";
    boolean hasSubcommand = words.size() > 1 && own.stream().anyMatch(w -> w.startsWith(prefix));
    return hasSubcommand ? commandInfo(prefix + words.get(1)) : own;
  }

  private List<String> commandInfo(String command) throws IOException {
    List<String> info = flags.get(command);
    if (info == null) {
      List<String> reply = Resp.call(server.getPort(), List.of("COMMAND", "INFO", command)).words();
      info = reply.stream().skip(1).toList(); // The first word is the name, such as "readonly".
      flags.put(command, info);
    }
    return info;
  }

  @Override
  void forwardReplies() throws IOException {
    var in = new BufferedInputStream(server.getInputStream());
    for (Resp reply = Resp.read(in); reply != null; reply = Resp.read(in)) {
      String text = rewriteInfo(replaceMarkers(new String(reply.bytes(), ISO_8859_1)));
      if (isReplica) {
        text = REJECTED_WRITE.matcher(text).replaceAll("-" + READONLY);
        text = text.replace(HELLO_ROLE, HELLO_ROLE.replace("$6\r\nmaster", "$7\r\nreplica"));
      }
      send(client, text.getBytes(ISO_8859_1), text.length());
    }
  }

  private String replaceMarkers(String reply) throws IOException {
    if (!reply.contains(MARKER)) {
      return reply;
    }
    var result = new StringBuilder();
    Matcher echo = ECHO.matcher(reply);
    while (echo.find()) {
      String answer;
      if (echo.group(1) == null) {
        answer = RespText.encode(role(), false);
      } else if (isReplica) {
        answer = "-ERR WAIT cannot be used with replica instances.\r\n";
      } else {
        // Inside a transaction, WAIT does not block.
        long wanted = echo.start() > 0 ? 0 : Long.parseLong(echo.group(1));
        answer = RespText.encode(await(wanted, Long.parseLong(echo.group(2))), false);
      }
      echo.appendReplacement(result, Matcher.quoteReplacement(answer));
    }
    return echo.appendTail(result).toString();
  }

  private long await(long wanted, long timeoutMs) throws IOException {
    if (wanted == 0) {
      replication.advanceOffset();
      Topology topology = replication.topology();
      long offset = topology.primary().offset();
      return replicas(topology).stream().filter(replica -> replica.offset() == offset).count();
    }
    long start = System.nanoTime();
    long limitMs = timeoutMs == 0 ? Long.MAX_VALUE : timeoutMs;
    while (true) {
      long waitedMs = Math.min(limitMs, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
      int count = replication.acknowledge(node, waitedMs);
      if (count >= wanted || waitedMs == limitMs || hasClientLeft || client.isClosed()) {
        return count;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Returns the replicas that are connected to this node. */
  private List<Status> replicas(Topology topology) {
    boolean isPrimary = topology.nodes().get(node.index).equals(topology.primary());
    return topology.replicas().stream().filter(each -> isPrimary && each.isUp()).toList();
  }

  private List<?> role() throws IOException {
    replication.advanceOffset();
    Topology topology = replication.topology();
    Status own = topology.nodes().get(node.index);
    if (isReplica) {
      String link = own.isUp() ? "connected" : "connect";
      return List.of("slave", HOST, topology.primary().port(), link, own.offset());
    }
    return List.of(
        "master",
        own.offset(),
        replicas(topology).stream()
            .map(each -> List.of(HOST, Integer.toString(each.port()), Long.toString(each.offset())))
            .toList());
  }

  private String rewriteInfo(String reply) throws IOException {
    var result = new StringBuilder();
    Matcher info = INFO.matcher(reply);
    int end = 0;
    while (pendingInfos.get() > 0 && info.find(end)) {
      pendingInfos.decrementAndGet();
      result.append(reply, end, info.start());
      end = Math.min(reply.length(), info.end() + Integer.parseInt(info.group(2)));
      replication.advanceOffset();
      Topology topology = replication.topology();
      Status own = topology.nodes().get(node.index);
      String text =
          reply
              .substring(info.end(), end)
              .replace("role:master\r\nconnected_slaves:0", replicationFields(topology, own))
              .replace("master_repl_offset:0", "master_repl_offset:" + own.offset())
              .replaceFirst("tcp_port:\\d+", "tcp_port:" + own.port());
      result.append(info.group(1)).append(text.length()).append("\r\n").append(text);
    }
    return end == 0 ? reply : result.append(reply, end, reply.length()).toString();
  }

  private String replicationFields(Topology topology, Status own) {
    List<String> lines = new ArrayList<>(List.of(isReplica ? "role:slave" : "role:master"));
    if (isReplica) {
      lines.add("master_host:" + HOST);
      lines.add("master_port:" + topology.primary().port());
      lines.add("master_link_status:" + (own.isUp() ? "up" : "down"));
      lines.add("master_sync_in_progress:0");
      lines.add("slave_repl_offset:" + own.offset());
      lines.add("slave_read_only:1");
    }
    List<Status> replicas = replicas(topology);
    lines.add("connected_slaves:" + replicas.size());
    for (Status replica : replicas) {
      lines.add(
          "slave%s:ip=%s,port=%s,state=online,offset=%s,lag=0"
              .formatted(replicas.indexOf(replica), HOST, replica.port(), replica.offset()));
    }
    return String.join("\r\n", lines);
  }
}
