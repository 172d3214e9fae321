package dev.trimaran.operations.importer.redis;

import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.operations.connection.cache.CacheConnection;
import dev.trimaran.operations.connection.cache.InfoFields;
import dev.trimaran.operations.importer.model.Source;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.IOUtils;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Connections to the source: one server, or the primaries of a Redis Cluster. */
final class SourceNodes implements AutoCloseable {

  private static final int SLOTS = 16_384;

  private final Source source;
  private final Map<HostAndPort, Server> primaries = new LinkedHashMap<>();
  private final List<HostAndPort> seeds;
  private HostAndPort seed;

  /** The primary of each slot. Empty unless the source is a Redis Cluster. */
  private List<HostAndPort> slots = List.of();

  SourceNodes(List<String> addresses, Source source) {
    seeds = addresses.stream().map(HostAndPort::from).toList();
    seed = seeds.getFirst();
    this.source = source;
  }

  void connect() {
    Server first = connectToSeed();
    primaries.put(seed, first);
    if (first.isClusterNode()) {
      slots = readSlots(first);
      close();
      primaries.clear();
      slots.forEach(address -> primaries.computeIfAbsent(address, this::connectTo));
    }
    // The import's reads should not affect eviction. Redis 7.0 rejects this command.
    primaries().forEach(primary -> primary.attempt("CLIENT", "NO-TOUCH", "ON"));
  }

  private Server connectToSeed() {
    for (int i = 0; ; i++) {
      seed = seeds.get(i);
      try {
        return connectTo(seed);
      } catch (Unreachable e) {
        if (i == seeds.size() - 1) {
          throw e;
        }
      }
    }
  }

  private Server connectTo(HostAndPort address) {
    Server server = new Server("the source at " + address, open(address));
    try {
      Compatibility.checkServer(server);
      return server;
    } catch (TrimaranException e) {
      server.close();
      throw e;
    }
  }

  private Connection open(HostAndPort address) {
    ServiceConfig node = source.config().withAddresses(List.of(address.toString()));
    // Unlike CacheConnection, this sets no client name, which the source's user may not be allowed
    // to do.
    var config =
        CacheConnection.jedis(node.credentials())
            .timeoutMillis((int) node.timeout().toMillis())
            .build();
    Connection connection = null;
    try {
      connection = new Connection(address, config);
      connection.ping();
      return connection;
    } catch (JedisDataException | JedisConnectionException e) {
      IOUtils.closeQuietly(connection);
      throw explain(new Source(source.service(), node, source.database()), e);
    }
  }

  private static TrimaranException explain(Source node, RuntimeException failure) {
    if (failure instanceof JedisConnectionException lost) {
      // Jedis reports the failure to connect to each address of the host as a suppressed exception.
      Throwable[] attempts = failure.getSuppressed();
      return node.explain(
          new CacheConnection(node.config(), 0).error(lost, node.toString()),
          attempts.length > 0 ? attempts[0] : failure);
    }
    String text = String.valueOf(failure.getMessage());
    if (text.startsWith("NOAUTH")) {
      return TrimaranException.denied(
          "DENIED",
          "the source at " + node + " requires a password",
          "set TRIMARAN_SOURCE_PASSWORD; for an ACL user, also add --source-user NAME");
    }
    return text.matches("(?s)(WRONGPASS|NOPERM|DENIED|ERR AUTH).*")
        ? node.denied(text)
        : Server.unavailable("the source at " + node + " replied: " + text);
  }

  private List<HostAndPort> readSlots(Server node) {
    HostAndPort[] owners = new HostAndPort[SLOTS];
    for (Object element : (List<?>) node.call("CLUSTER", "SLOTS")) {
      List<?> range = (List<?>) element;
      List<?> primary = (List<?>) range.get(2);
      // A node that does not know its own address sends an empty or null host.
      String host = primary.get(0) == null ? "" : Server.text(primary.get(0));
      var address = new HostAndPort(host.isEmpty() ? seed.getHost() : host, number(primary.get(1)));
      Arrays.fill(owners, number(range.get(0)), number(range.get(1)) + 1, address);
    }
    int unassigned = Arrays.asList(owners).indexOf(null);
    if (unassigned >= 0) {
      throw TrimaranException.failed(
          "SOURCE_INCOMPLETE",
          "no node of the source cluster serves slot " + unassigned,
          "repair the cluster; redis-cli --cluster check " + seed + " shows its state");
    }
    return List.of(owners);
  }

  private static int number(Object reply) {
    return ((Long) reply).intValue();
  }

  Collection<Server> primaries() {
    return primaries.values();
  }

  /** Returns the address in the URL that has responded. */
  String seed() {
    return seed.toString();
  }

  /** Returns the run IDs at the other addresses that belong to the same Trimaran cluster. */
  Set<String> peerRunIds() {
    Set<String> ids = new HashSet<>();
    Server node = primaries().iterator().next();
    if (slots.isEmpty() && InfoFields.isTrimaran(node.info("server"))) {
      for (HostAndPort address : seeds.stream().filter(other -> !other.equals(seed)).toList()) {
        try (Server peer = connectTo(address)) {
          if (Compatibility.hasClient(node, peer)) {
            ids.add(peer.info("server").getOrDefault("run_id", ""));
          }
        } catch (TrimaranException e) {
          if (!e.isTransient()) {
            throw e;
          }
        }
      }
    }
    return ids;
  }

  /** Opens another connection to each primary, and passes it to a consumer that will close it. */
  void connectAgain(Consumer<Server> owner) {
    primaries.keySet().forEach(address -> owner.accept(connectTo(address)));
  }

  /** Groups keys by the primary that stores them. */
  Map<Server, List<byte[]>> route(List<byte[]> keys) {
    Map<Server, List<byte[]>> groups = new LinkedHashMap<>();
    for (byte[] key : keys) {
      HostAndPort owner = slots.isEmpty() ? seed : slots.get(JedisClusterCRC16.getSlot(key));
      groups.computeIfAbsent(primaries.get(owner), _ -> new ArrayList<>()).add(key);
    }
    return groups;
  }

  /** Fails if a slot has moved, because a scan may then have missed its keys. */
  void checkSlots() {
    if (!slots.isEmpty() && !slots.equals(readSlots(primaries().iterator().next()))) {
      throw Server.unavailable("slots of the source cluster have moved");
    }
  }

  /** Returns the number of keys in each database that is not empty. */
  Map<Integer, Long> keyCounts() {
    return sum(Server::keyCounts);
  }

  /** Returns how often each command has been called on all primaries together. */
  Map<String, Long> commandCalls() {
    return sum(Server::commandCalls);
  }

  private <K extends Comparable<K>> Map<K, Long> sum(Function<Server, Map<K, Long>> counts) {
    Map<K, Long> sums = new TreeMap<>();
    for (Server primary : primaries()) {
      counts.apply(primary).forEach((name, count) -> sums.merge(name, count, Long::sum));
    }
    return sums;
  }

  @Override
  public void close() {
    primaries().forEach(Server::close);
  }
}
