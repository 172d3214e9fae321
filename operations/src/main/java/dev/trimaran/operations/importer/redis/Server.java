package dev.trimaran.operations.importer.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.cache.RedisError;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.operations.connection.cache.InfoFields;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.IOUtils;

/**
 * A pipelined connection to the target or to one node of the source. A failure becomes a {@link
 * TrimaranException}, which is transient if a retry can succeed.
 */
final class Server implements AutoCloseable {

  /** An error reply that the caller may handle. */
  record Rejection(String text) {

    /** Returns whether the reply has the prefix {@code ERR}, as for a disabled command. */
    boolean isGeneral() {
      return switch (RedisError.of(text)) {
        case GENERAL, UNKNOWN_COMMAND, TLS_REQUIRED -> true;
        default -> false;
      };
    }
  }

  static final int KEYS_PER_BATCH = 1000;
  static final String FIRST_CURSOR = "0";

  /** The advice for a full target. After a restart, the import cannot rule out other writers. */
  static final String RAISE_MEMORY =
      "raise its memory limit (--cache-max-memory) or its heap, then run the import again; if you"
          + " restart the target for that, add --overwrite";

  /** The maximum number of databases that are tried if the server does not list them. */
  private static final int MAX_PROBED_DATABASES = 256;

  private final String name;
  private final Connection connection;
  private int selected;
  private @Nullable Long clockOffsetMs;

  /** Takes a name for messages, such as "the target". */
  Server(String name, Connection connection) {
    this.name = name;
    this.connection = connection;
  }

  String name() {
    return name;
  }

  /** Buffers a request. Each argument is a byte array, or is sent as its text. */
  void send(String command, Object... arguments) {
    byte[][] words = new byte[arguments.length][];
    for (int i = 0; i < words.length; i++) {
      words[i] =
          arguments[i] instanceof byte[] bytes ? bytes : arguments[i].toString().getBytes(UTF_8);
    }
    try {
      connection.sendCommand(() -> command.getBytes(UTF_8), words);
    } catch (JedisConnectionException e) {
      throw lost(e);
    }
  }

  /** Returns the next reply, which is a {@link Rejection} if the server rejected the request. */
  @Nullable Object replyOrRejection() {
    try {
      return connection.getOne();
    } catch (JedisConnectionException e) {
      throw lost(e);
    } catch (JedisDataException e) {
      String text = String.valueOf(e.getMessage());
      return switch (RedisError.of(text)) {
        case TEMPORARY, OUTCOME_UNKNOWN -> throw unavailable(name + " replied: " + text);
        default -> new Rejection(text);
      };
    }
  }

  @Nullable Object reply(String request) {
    Object reply = replyOrRejection();
    if (reply instanceof Rejection rejection) {
      throw error(request, rejection);
    }
    return reply;
  }

  /** Sends a request that the server is allowed to reject, and returns the reply. */
  @Nullable Object attempt(String command, Object... arguments) {
    send(command, arguments);
    return replyOrRejection();
  }

  Object call(String command, Object... arguments) {
    send(command, arguments);
    return Objects.requireNonNull(reply(command));
  }

  /** Returns a section of {@code INFO}. Managed services omit or reject some sections. */
  Map<String, String> info(String section) {
    return InfoFields.of(
        text(section.equals("server") ? call("INFO", section) : optionalInfo(section)));
  }

  private String optionalInfo(String section) {
    return attempt("INFO", section) instanceof byte[] reply ? text(reply) : "";
  }

  boolean isClusterNode() {
    String enabled = info("cluster").get("cluster_enabled");
    return enabled == null ? info("server").containsValue("cluster") : enabled.equals("1");
  }

  /** Returns how far the server's clock is ahead of this machine's. No reply may be pending. */
  long clockOffsetMs() {
    if (clockOffsetMs == null) {
      long beforeMs = System.currentTimeMillis();
      String micros = info("server").get("server_time_usec");
      clockOffsetMs = micros == null ? 0 : Long.parseLong(micros) / 1000 - beforeMs;
    }
    return clockOffsetMs;
  }

  /** Returns the number of keys in each database that is not empty. */
  Map<Integer, Long> keyCounts() {
    Map<Integer, Long> counts = new TreeMap<>();
    String keyspace = optionalInfo("keyspace");
    if (!keyspace.contains("# Keyspace")) {
      // A missing section must not be mistaken for an empty server.
      for (int database = 0; database < MAX_PROBED_DATABASES && select(database); database++) {
        if (call("DBSIZE") instanceof Long keys && keys > 0) {
          counts.put(database, keys);
        }
      }
    }
    InfoFields.of(keyspace)
        .forEach((database, fields) -> {
          if (database.matches("db\\d+")) {
            long keys = Long.parseLong(fields.replaceFirst("^keys=(\\d+).*", "$1"));
            counts.put(Integer.parseInt(database.substring("db".length())), keys);
          }
        });
    return counts;
  }

  long keyCount() {
    return keyCounts().values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns how often each command has been called. Subcommands have names like "client|list". */
  Map<String, Long> commandCalls() {
    Map<String, Long> calls = new TreeMap<>();
    info("commandstats")
        .forEach((field, statistics) -> {
          if (statistics.startsWith("calls=")) {
            calls.put(
                field.replaceFirst("^cmdstat_", "").toLowerCase(Locale.ROOT),
                Long.parseLong(statistics.replaceFirst("^calls=(\\d+).*", "$1")));
          }
        });
    return calls;
  }

  /**
   * Returns the commands that match a filter of {@code COMMAND LIST}, or none if it is disabled.
   */
  Set<String> commands(String... filter) {
    Object[] arguments = Stream.concat(Stream.of("LIST"), Stream.of(filter)).toArray();
    Object names = attempt("COMMAND", arguments);
    if (names instanceof Rejection rejection && !rejection.isGeneral()) {
      throw error("COMMAND", rejection);
    }
    return (names instanceof List<?> list ? list : List.of())
        .stream().map(name -> text(name).toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
  }

  /** Selects a database, and returns false if the server has no database with that number. */
  boolean select(int database) {
    if (database != selected && attempt("SELECT", database) instanceof Rejection rejection) {
      if (!rejection.isGeneral()) {
        throw error("SELECT " + database, rejection);
      }
      return false;
    }
    selected = database;
    return true;
  }

  /**
   * Reads the names of all keys in a database.
   *
   * @param batches may use the connection
   * @param filter further arguments of {@code SCAN}
   */
  void scan(int database, Consumer<List<byte[]>> batches, String... filter) {
    String cursor = FIRST_CURSOR;
    do {
      if (!select(database)) {
        throw error(
            "SELECT", new Rejection("database " + database + " has keys, but cannot be selected"));
      }
      List<?> page =
          (List<?>)
              call(
                  "SCAN",
                  Stream.concat(Stream.of(cursor, "COUNT", KEYS_PER_BATCH), Stream.of(filter))
                      .toArray());
      batches.accept(strings(page.get(1)));
      cursor = text(page.get(0));
    } while (!cursor.equals(FIRST_CURSOR));
  }

  static List<byte[]> strings(Object reply) {
    return ((List<?>) reply).stream().map(byte[].class::cast).toList();
  }

  static String text(@Nullable Object reply) {
    return reply instanceof byte[] bytes ? new String(bytes, UTF_8) : String.valueOf(reply);
  }

  TrimaranException error(String request, Rejection rejection) {
    String text = rejection.text();
    String message = name + " rejected " + request + ": " + text;
    return switch (RedisError.of(text)) {
      case DENIED ->
          TrimaranException.denied(
              "DENIED",
              message,
              "use a user with the permissions listed in docs/cache/migrating-from-redis.md");
      case OUT_OF_MEMORY ->
          TrimaranException.failed(
              "TARGET_FULL",
              name + " is out of memory, and rejected " + request + ": " + text,
              RAISE_MEMORY);
      case WRONG_TYPE -> unavailable(message); // A key was replaced between two pieces.
      case UNKNOWN_COMMAND ->
          TrimaranException.failed(
              "REFUSED",
              message,
              "enable the command, or move an RDB file instead; see docs/cache/migrating-from-redis.md");
      default -> TrimaranException.failed("REFUSED", message, "");
    };
  }

  /** Returns the error for a failure that may be temporary, such as a failover. */
  static TrimaranException unavailable(String message) {
    return new Unreachable(Unreachable.Reason.UNAVAILABLE, message, "run the same command again");
  }

  private TrimaranException lost(JedisConnectionException failure) {
    return Server.unavailable("the connection to " + name + " failed: " + Failures.reason(failure));
  }

  @Override
  public void close() {
    IOUtils.closeQuietly(connection);
  }
}
