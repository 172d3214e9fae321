package dev.trimaran.testcluster.engine;

import com.google.protobuf.ByteString;
import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.testcluster.engine.Layout.Port;
import dev.trimaran.testcluster.spi.Interceptor;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The servers of the cache. */
class CacheServers extends ServerSet {

  private static final List<List<String>> CLEAR =
      List.of(List.of("FLUSHALL"), List.of("SCRIPT", "FLUSH"), List.of("FUNCTION", "FLUSH"));

  /** A failover on a busy machine can interrupt a restore, which is no reason for a restart. */
  private static final int RESTORE_ATTEMPTS = 3;

  private final Interceptor interceptor;
  private final Delays delays;
  private final Set<Integer> polls = ConcurrentHashMap.newKeySet();
  private final UnlistedState unlisted = new UnlistedState();

  CacheServers(Layout layout, List<Node> nodes, Interceptor interceptor, Delays delays) {
    super(layout, nodes);
    this.interceptor = interceptor;
    this.delays = delays;
  }

  @Override
  Connection newConnection(Socket client, Gate gate) {
    var observer = unlisted.new Observer();
    return new RedisConnection(client, gate, interceptor, delays, polls) {
      @Override
      void observe(Resp request) {
        observer.observe(request);
      }
    };
  }

  @Override
  Optional<ServerInterceptor> interceptor() {
    return Optional.empty();
  }

  /** Relays a connection to the primary or, during a failover, to any node that may serve it. */
  void serveAnywhere(Socket client) {
    Optional<Server> target;
    try {
      target = findPrimary("");
    } catch (IOException e) {
      target = Optional.empty();
    }
    target
        .or(() -> available().stream().findFirst())
        .or(() -> servers().stream().filter(Server::isStarted).findFirst())
        .ifPresentOrElse(
            server -> server.serve(client, Port.CLIENT), () -> Connection.close(client));
  }

  Server primary(Deadline deadline, String key) {
    requireAvailable();
    return deadline.poll("a primary of the cache", () -> findPrimary(key));
  }

  Optional<Server> findPrimary(String key) throws IOException {
    List<Server> available = available();
    if (!layout.isCacheCluster() || available.isEmpty()) {
      return available.stream().findFirst();
    }
    List<String> words = call(available.getFirst(), "RING", "LOOKUP", key).words();
    int field = words.indexOf("primary");
    return available.stream()
        .filter(server -> field >= 0 && server.node.name().equals(words.get(field + 1)))
        .findFirst();
  }

  private static Resp call(Server server, String... words) throws IOException {
    return Resp.call(server.port(Port.CLIENT), List.of(words));
  }

  boolean evict(Deadline deadline, String key) {
    Server primary = primary(deadline, key);
    Resp reply =
        deadline.poll("the eviction", () -> Optional.of(call(primary, "DEBUG", "EVICT", key)));
    if (reply.isError()) {
      throw new IllegalStateException("cannot evict " + key + ": " + reply.words().getFirst());
    }
    return reply.words().equals(List.of("1"));
  }

  @Override
  void awaitRecovery(Deadline deadline) {
    List<Server> available = requireAvailable();
    if (!layout.isCacheCluster()) {
      return;
    }
    boolean isWhole = nodes.stream().noneMatch(Node::hasFault);
    for (Server server : available) {
      // DBSIZE needs a reply from every primary, so it fails until each failover has finished.
      deadline.until(
          server.node.name() + " to serve the cache",
          () -> isSettled(server, isWhole) && !call(server, "DBSIZE").isError());
    }
  }

  private boolean isSettled(Server server, boolean isWhole) throws IOException {
    RingStatus ring = Objects.requireNonNull(server.roles().cache()).ring().orElseThrow();
    Map<String, Long> numbers = ring.numbers();
    boolean isReplicated =
        numbers.getOrDefault("ring_nodes_alive", 0L) == nodes.size()
            && numbers.getOrDefault("ring_vnodes_moving", 1L) == 0;
    return ring.obstacle().isEmpty() && (!isWhole || (isReplicated && isCurrent(server, ring)));
  }

  /** A node updates its status at its next tick, so the status can be older than a failover. */
  private static boolean isCurrent(Server server, RingStatus ring) throws IOException {
    List<String> words = call(server, "RING", "SHOW").words();
    int field = words.indexOf("version");
    return field >= 0
        && words.get(field + 1).equals(String.valueOf(ring.numbers().get("ring_table_version")));
  }

  @Override
  void clear(Deadline deadline) {
    Server server = primary(deadline, "");
    unlisted.clear();
    for (List<String> command : CLEAR) {
      try {
        Resp reply = Resp.call(server.port(Port.CLIENT), command);
        if (reply.isError()) {
          throw new IOException(reply.words().getFirst());
        }
      } catch (IOException e) {
        MemoryLog.add("INFO cannot clear the cache, so it is replaced: " + e.getMessage());
        restartEmpty(deadline);
        return;
      }
    }
  }

  @Override
  Snapshot capture(Deadline deadline) {
    return deadline.poll(
        "the cache's data",
        () -> {
          int port = port(deadline);
          try (var cache = new CachePipeline(port)) {
            return Optional.of(
                new Captured(this, CacheData.capture(port), unlisted.cachedScripts(cache)));
          }
        });
  }

  @Override
  Object version(Deadline deadline) {
    List<Object> digests = new ArrayList<>();
    for (Server server : available()) {
      digests.add(
          deadline.poll(
              "the cache's digest", () -> Optional.of(call(server, "DEBUG", "DIGEST").words())));
    }
    return digests;
  }

  private int port(Deadline deadline) {
    return primary(deadline, "").port(Port.CLIENT);
  }

  record Captured(CacheServers servers, CacheData data, Map<String, ByteString> scripts)
      implements Snapshot {

    @Override
    public void restore(Deadline deadline) {
      servers.restore(deadline, this);
    }

    @Override
    public Snapshot withChanges(Snapshot before, Snapshot after) {
      var earlier = (Captured) before;
      var later = (Captured) after;
      return new Captured(
          servers,
          data.withChanges(earlier.data, later.data),
          Snapshot.merge(scripts, earlier.scripts, later.scripts, Function.identity()));
    }
  }

  void restore(Deadline deadline, Captured captured) {
    for (int attempt = 0; attempt < RESTORE_ATTEMPTS; attempt++) {
      try {
        write(deadline, captured);
        return;
      } catch (IOException e) {
        MemoryLog.add("INFO cannot restore the cache: " + e.getMessage());
        awaitRecovery(deadline);
      }
    }
    restartEmpty(deadline); // The previous test may have set a password, or lowered maxmemory.
    deadline.until(
        "the cache to accept its data",
        () -> {
          write(deadline, captured);
          return true;
        });
  }

  private void write(Deadline deadline, Captured captured) throws IOException {
    int port = port(deadline);
    try (var cache = new CachePipeline(port)) {
      unlisted.restoreScripts(cache, captured.scripts, !layout.isCacheCluster());
      captured.data.withRestartedTtls().restore(port, !layout.isSharded());
      unlisted.endLeases(cache, captured.data);
    }
  }

  @Override
  int dropSubscriptions() {
    return servers().stream().mapToInt(Server::dropSubscribers).sum();
  }
}
