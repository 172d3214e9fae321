package dev.trimaran.admin.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.admin.connection.cache.CacheConnection;
import dev.trimaran.admin.connection.cache.InfoFields;
import dev.trimaran.admin.connection.cache.RedisReply;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 */
final class CacheDownload {

  private static final String KEYS_PER_SCAN = "256";
  private static final String FIRST_CURSOR = "0";

  private final CacheConnection cache;
  private final LongConsumer progress;
  private long keys;
  private long startedMs;

  /** The key whose reply is awaited, for error messages. */
  private byte @Nullable [] awaited;

  /** Creates a download that reports the number of keys copied so far to {@code progress}. */
  CacheDownload(ServiceConfig config, LongConsumer progress) {
    this.cache = new CacheConnection(config, 0);
    this.progress = progress;
  }

  /** Writes all databases and function libraries to a file, and returns the number of keys. */
  long saveTo(Path file, RdbFormat format) throws IOException {
    try (RdbWriter out = new RdbWriter(file, format)) {
      cache.execute(connection -> {
        try {
          copy(connection, out);
          return keys;
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
      out.finish();
      return keys;
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    } catch (TrimaranException e) {
      throw e.withMessage(e.detail() + position());
    }
  }

  /** Returns the key at which the download has failed as the end of a message, or an empty text. */
  String position() {
    return awaited == null
        ? ""
        : " (at or after the key \"%.200s\")"
            .formatted(new String(awaited, UTF_8).replaceAll("\\p{Cntrl}", "?"));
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
    // No server loads a file with a duplicate key. The SCAN of Redis can repeat any key, whereas
    // ours is ordered, and can repeat only the end of the previous page.
    boolean isOrdered = InfoFields.isTrimaran(server);
    connection.sendCommand(Command.FUNCTION, "DUMP");
    out.addFunctions(connection.getBinaryBulkReply());
    for (int database = 0; select(connection, database); database++) {
      Set<ByteBuffer> seen = new HashSet<>();
      String cursor = FIRST_CURSOR;
      do {
        connection.sendCommand(Command.SCAN, cursor, "COUNT", KEYS_PER_SCAN);
        List<?> reply = (List<?>) connection.getOne();
        cursor = new String((byte[]) reply.get(0), US_ASCII);
        List<ByteBuffer> page =
            ((List<?>) reply.get(1)).stream().map(name -> ByteBuffer.wrap((byte[]) name)).toList();
        List<byte[]> names = page.stream().filter(seen::add).map(ByteBuffer::array).toList();
        if (isOrdered) {
          seen = new HashSet<>(page);
        }
        copyKeys(connection, database, names, out);
        awaited = null;
        progress.accept(keys);
      } while (!cursor.equals(FIRST_CURSOR));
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
  private void copyKeys(Connection connection, int database, List<byte[]> names, RdbWriter out)
      throws IOException {
    for (byte[] name : names) {
      connection.sendCommand(Command.MULTI);
      connection.sendCommand(Command.DUMP, name);
      connection.sendCommand(Command.PEXPIRETIME, name);
      connection.sendCommand(Command.EXEC);
    }
    for (byte[] name : names) {
      awaited = name;
      for (int acknowledgments = 0; acknowledgments < 3; acknowledgments++) {
        connection.getOne();
      }
      List<?> results = (List<?>) connection.getOne();
      for (Object result : results) {
        if (result instanceof JedisDataException failure) {
          throw failure;
        }
      }
      // DUMP returns null for a key that has been deleted since the scan.
      if (results.get(0) instanceof byte[] payload) {
        out.addKey(database, name, (Long) results.get(1), payload);
        keys++;
      }
    }
  }
}
