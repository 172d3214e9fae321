package dev.trimaran.admin.migration.redis;

import dev.trimaran.client.cache.InfoFields;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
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
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Connections to the source: one server, or the primaries of a Redis Cluster. */
final class SourceNodes implements AutoCloseable {

  private static final int SLOTS = 16_384;

  private final Function<HostAndPort, Server> connector;
  private final Map<HostAndPort, Server> primaries = new LinkedHashMap<>();
  private final List<HostAndPort> seeds;
  private HostAndPort seed;

  /** The primary of each slot. Empty unless the source is a Redis Cluster. */
  private List<HostAndPort> slots = List.of();

  SourceNodes(List<String> addresses, Function<HostAndPort, Server> connector) {
    seeds = addresses.stream().map(HostAndPort::from).toList();
    seed = seeds.getFirst();
    this.connector = connector;
  }

  void connect() {
    Server first = connectToSeed();
    primaries.put(seed, first);
    if (first.isClusterNode()) {
      slots = readSlots(first);
      close();
      primaries.clear();
      slots.forEach(address -> primaries.computeIfAbsent(address, connector));
    }
    // The import's reads should not affect eviction. Redis 7.0 rejects this command.
    primaries().forEach(primary -> primary.attempt("CLIENT", "NO-TOUCH", "ON"));
  }

  private Server connectToSeed() {
    for (int i = 0; ; i++) {
      seed = seeds.get(i);
      try {
        return connector.apply(seed);
      } catch (TrimaranException e) {
        if (!(e instanceof Unreachable) || i == seeds.size() - 1) {
          throw e;
        }
      }
    }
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
        try (Server peer = connector.apply(address)) {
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
    primaries.keySet().forEach(address -> owner.accept(connector.apply(address)));
  }

  /** Groups keys by the primary that stores them. */
  Map<Server, List<byte[]>> route(List<byte[]> keys) {
    Map<Server, List<byte[]>> groups = new LinkedHashMap<>();
    for (byte[] key : keys) {
      HostAndPort owner = slots.isEmpty() ? seed : slots.get(JedisClusterCRC16.getSlot(key));
      groups.computeIfAbsent(primaries.get(owner), ignored -> new ArrayList<>()).add(key);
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
    Map<Integer, Long> counts = new TreeMap<>();
    for (Server primary : primaries()) {
      primary.keyCounts().forEach((database, keys) -> counts.merge(database, keys, Long::sum));
    }
    return counts;
  }

  /** Returns how often each command has been called on all primaries together. */
  Map<String, Long> commandCalls() {
    Map<String, Long> calls = new TreeMap<>();
    for (Server primary : primaries()) {
      primary.commandCalls().forEach((command, count) -> calls.merge(command, count, Long::sum));
    }
    return calls;
  }

  @Override
  public void close() {
    primaries().forEach(Server::close);
  }
}
