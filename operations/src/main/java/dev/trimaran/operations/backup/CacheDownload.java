package dev.trimaran.operations.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.cache.RedisError;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.connection.cache.CacheConnection;
import dev.trimaran.operations.connection.cache.InfoFields;
import dev.trimaran.operations.connection.cache.RedisReply;
import dev.trimaran.operations.format.CacheShape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Copies the cache with {@code SCAN} and {@code DUMP}, which see all nodes of a cluster through one
 * connection. The copy includes every key that exists from its start to its end. Different keys may
 * be from different moments.
 *
 * <p>A cluster's {@code SCAN} cursor is valid on every node, so the copy can continue on another
 * node. The cursor of any other server is not valid after a restart.
 */
final class CacheDownload {

  private static final String KEYS_PER_SCAN = "256";
  private static final String FIRST_CURSOR = "0";

  private final ServiceConfig config;
  private final LongConsumer progress;
  private long keys;
  private long startedMs;
  private Map<String, String> ringInfo = Map.of();

  /** Whether the file has any contents. The function libraries come first. */
  private boolean hasBegun;

  private int database;

  /** The cursor of the next page, or null after the last page of the database. */
  private @Nullable String cursor = FIRST_CURSOR;

  /** The keys that a later page could repeat. */
  private Set<ByteBuffer> seen = new HashSet<>();

  /** The keys that have been scanned, but are not in the file yet. */
  private final Queue<byte[]> pending = new ArrayDeque<>();

  /** Creates a download that reports the number of keys copied so far to {@code progress}. */
  CacheDownload(ServiceConfig config, LongConsumer progress) {
    this.config = config;
    this.progress = progress;
  }

  /** Writes all databases and function libraries to a file, and returns the number of keys. */
  long saveTo(Path file, RdbFormat format) throws IOException, InterruptedException {
    try (RdbWriter out = new RdbWriter(file, format)) {
      Failover.run(
          config,
          () -> keys,
          () -> ringInfo.containsKey("ring_nodes") || !hasBegun,
          nodes -> resume(nodes, out));
      out.finish();
      return keys;
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    } catch (TrimaranException e) {
      throw e.withMessage(e.detail() + position());
    }
  }

  private long resume(ServiceConfig nodes, RdbWriter out) {
    return new CacheConnection(nodes, 0)
        .execute(connection -> {
          try {
            copy(connection, out);
            return keys;
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          } catch (JedisDataException e) {
            String reply = String.valueOf(e.getMessage());
            throw RedisError.of(reply) == RedisError.TEMPORARY
                ? TrimaranException.unavailable(reply, "check trimaran status, then try again")
                : e;
          }
        });
  }

  /** Returns the key at which the download has failed as the end of a message, or an empty text. */
  String position() {
    byte[] awaited = pending.peek();
    return awaited == null
        ? ""
        : " (at or after the key \"%.200s\")"
            .formatted(new String(awaited, UTF_8).replaceAll("\\p{Cntrl}", "?"));
  }

  /** Returns empty unless the node that was copied is in a cache cluster. */
  Optional<CacheShape> shape() {
    return Optional.of(ringInfo)
        .filter(info -> !info.getOrDefault("ring_run", "0").equals("0"))
        .map(info ->
            new CacheShape(
                Integer.parseInt(info.getOrDefault("ring_vnodes", "")),
                Integer.parseInt(info.getOrDefault("ring_copies", ""))));
  }

  /** Returns whether the node that was copied has started after the given time. */
  boolean hasRestartedSince(Instant time) {
    return startedMs > time.toEpochMilli();
  }

  /** Returns the size of the keys and libraries in an RDB file, or 0 if there is no file. */
  static long contentBytes(Path file) {
    return Math.max(0, file.toFile().length() - RdbWriter.EMPTY_BYTES);
  }

  private void copy(Connection connection, RdbWriter out) throws IOException {
    Object cluster = RedisReply.request(connection, "INFO", List.of("cluster"));
    if (String.valueOf(cluster).contains("cluster_enabled:1")) {
      throw TrimaranException.invalid(
          "CLUSTER_PORT",
          "this port serves Redis Cluster clients, and shows only the keys of one node",
          "pass the cache's regular port, normally 6379, as the endpoint");
    }
    Map<String, String> server =
        InfoFields.of(String.valueOf(RedisReply.request(connection, "INFO", List.of("server"))));
    startedMs =
        System.currentTimeMillis()
            - 1000 * Long.parseLong(server.getOrDefault("uptime_in_seconds", "0"));
    Object ring = RedisReply.request(connection, "INFO", List.of("ring"));
    ringInfo = InfoFields.of(String.valueOf(ring));
    if (!hasBegun) {
      connection.sendCommand(Command.FUNCTION, "DUMP");
      out.addFunctions(connection.getBinaryBulkReply());
      hasBegun = true;
    }
    for (; select(connection, database); database++) {
      copyPendingKeys(connection, out);
      while (cursor != null) {
        scan(connection, cursor, InfoFields.isTrimaran(server));
        copyPendingKeys(connection, out);
      }
      cursor = FIRST_CURSOR;
      seen = new HashSet<>();
    }
  }

  /**
   * Reads a page of keys. No server loads a file with a duplicate key. The {@code SCAN} of Redis
   * can repeat any key, whereas ours is ordered, and can repeat only the end of the previous page.
   */
  private void scan(Connection connection, String from, boolean isOrdered) {
    connection.sendCommand(Command.SCAN, from, "COUNT", KEYS_PER_SCAN);
    List<?> reply = (List<?>) connection.getOne();
    String next = new String((byte[]) reply.get(0), US_ASCII);
    cursor = next.equals(FIRST_CURSOR) ? null : next;
    List<ByteBuffer> page =
        ((List<?>) reply.get(1)).stream().map(name -> ByteBuffer.wrap((byte[]) name)).toList();
    page.stream().filter(seen::add).map(ByteBuffer::array).forEach(pending::add);
    if (isOrdered) {
      seen = new HashSet<>(page);
    }
  }

  /** Selects a database, and returns false if the cache has no database with that number. */
  private static boolean select(Connection connection, int database) {
    try {
      connection.select(database);
      return true;
    } catch (JedisDataException e) {
      if (String.valueOf(e.getMessage()).contains("out of range")) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Reads each value and its expiry time in one transaction. Otherwise a concurrent write could
   * leave an old value in the backup with the TTL of a new one, or with no TTL at all.
   */
  private void copyPendingKeys(Connection connection, RdbWriter out) throws IOException {
    for (byte[] name : pending) {
      connection.sendCommand(Command.MULTI);
      connection.sendCommand(Command.DUMP, name);
      connection.sendCommand(Command.PEXPIRETIME, name);
      connection.sendCommand(Command.EXEC);
    }
    while (!pending.isEmpty()) {
      for (int acknowledgments = 0; acknowledgments < 3; acknowledgments++) {
        connection.getOne();
      }
      List<?> results = (List<?>) connection.getOne();
      for (Object result : results) {
        if (result instanceof JedisDataException failure) {
          throw failure;
        }
      }
      byte[] name = pending.remove();
      // DUMP returns null for a key that has been deleted since the scan.
      if (results.get(0) instanceof byte[] payload) {
        out.addKey(database, name, (Long) results.get(1), payload);
        keys++;
      }
    }
    progress.accept(keys);
  }
}
