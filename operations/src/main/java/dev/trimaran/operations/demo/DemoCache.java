package dev.trimaran.operations.demo;

import static dev.trimaran.operations.demo.Purchase.json;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.operations.connection.cache.CacheConnection;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** The demo's workload for the cache. After an error, the workload connects to the next node. */
final class DemoCache implements RecordedLoad.Target {

  private static final int TIMEOUT_MS = 2_000;
  private static final int BATCH_SIZE = 1_000;
  private static final int WRITES_PER_VISIT = 10;

  private final List<String> endpoints;
  private final Credentials credentials;
  private int node;
  private @Nullable Connection client;

  DemoCache(List<String> endpoints, Credentials credentials) {
    this.credentials = credentials;
    this.endpoints = endpoints;
  }

  private Connection connect() {
    return new Connection(
        HostAndPort.from(endpoints.get(node++ % endpoints.size())),
        CacheConnection.jedis(credentials).timeoutMillis(TIMEOUT_MS).build());
  }

  private synchronized @Nullable Object send(Protocol.Command command, String... words) {
    Connection open = client == null ? connect() : client;
    // Keep the connection only if the command succeeds. After an error, a late reply could be
    // mistaken for the reply to the next command.
    client = null;
    try {
      open.sendCommand(command, words);
      Object reply = open.getOne();
      client = open;
      return reply;
    } catch (JedisException e) {
      open.close();
      throw e;
    }
  }

  /** Writes a price quote. Only the quotes are checked, because the other keys change or expire. */
  @Override
  public void write(int number) {
    Purchase purchase = Purchase.of(number);
    Purchase.Product product = purchase.product();
    String key = "product:" + product.sku();
    if (send(Protocol.Command.GET, key) == null) {
      send(
          Protocol.Command.SETEX, key, "5", json("name", product.name(), "price", product.price()));
    }
    send(
        Protocol.Command.ZINCRBY,
        "bestsellers",
        Integer.toString(purchase.quantity()),
        product.sku());
    if (number % WRITES_PER_VISIT == 0) {
      recordVisit(purchase);
    }
    send(Protocol.Command.SET, "quote:" + number, quote(number));
  }

  /** Writes a hash, a list, a set and a stream. None of them grows without limit. */
  private void recordVisit(Purchase purchase) {
    String customer = purchase.customer();
    String sku = purchase.product().sku();
    String session = "session:" + purchase.number();
    send(
        Protocol.Command.HSET, session, "customer", customer, "city", purchase.city(), "cart", sku);
    send(Protocol.Command.EXPIRE, session, "1800");
    send(Protocol.Command.LPUSH, "viewed:" + customer, sku);
    send(Protocol.Command.LTRIM, "viewed:" + customer, "0", "9");
    send(Protocol.Command.SADD, "wishlist:" + customer, sku);
    send(Protocol.Command.XADD, "visits", "MAXLEN", "200", "*", "customer", customer, "sku", sku);
  }

  private static String quote(int number) {
    Purchase purchase = Purchase.of(number);
    return json(
        "sku",
        purchase.product().sku(),
        "quantity",
        purchase.quantity(),
        "total",
        purchase.total());
  }

  @Override
  public BitSet read(int from, int end) {
    BitSet found = new BitSet();
    for (int first = from; first < end; first += BATCH_SIZE) {
      String[] keys =
          IntStream.range(first, Math.min(end, first + BATCH_SIZE))
              .mapToObj(i -> "quote:" + i)
              .toArray(String[]::new);
      List<?> values = (List<?>) Objects.requireNonNull(send(Protocol.Command.MGET, keys));
      for (int i = 0; i < keys.length; i++) {
        byte[] wanted = quote(first + i).getBytes(UTF_8);
        found.set(first + i, Arrays.equals(wanted, (byte[]) values.get(i)));
      }
    }
    return found;
  }
}
