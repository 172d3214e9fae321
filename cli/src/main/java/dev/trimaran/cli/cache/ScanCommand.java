package dev.trimaran.cli.cache;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.connection.cache.RedisReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import redis.clients.jedis.Connection;

/** {@code trimaran cache scan}. */
@Command(
    name = "scan",
    description = "Lists keys in sorted order, without blocking the cache.",
    footer = {"", "Example:", "  trimaran cache scan --match 'user:*' --type hash"})
final class ScanCommand extends ConsoleCommand {

  @Mixin private final CacheOptions connection = new CacheOptions();

  @Option(
      names = "--match",
      paramLabel = "PATTERN",
      description =
          "List only keys that match this glob pattern, which can contain *, ? and [...].")
  @Nullable String pattern;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description = "List only keys of this type: string, hash, list, set, zset or stream.")
  @Nullable String type;

  @Option(
      names = "--unsorted",
      description =
          "Print the keys as they arrive, instead of collecting and sorting them first. Use this"
              + " for a large cache. A key can appear more than once.")
  boolean unsorted;

  @Override
  public void run() {
    if (unsorted) {
      output().list("keys", print -> connection.connect().execute(open -> scan(open, print)));
      return;
    }
    SortedSet<String> keys = new TreeSet<>();
    Predicate<String> collect =
        key -> {
          keys.add(key);
          return true;
        };
    connection.connect().execute(open -> scan(open, collect));
    output().result(Map.of("keys", List.copyOf(keys)), out -> keys.forEach(out::println));
  }

  /** Passes the keys to {@code receiver}, and returns false as soon as it does. */
  private boolean scan(Connection open, Predicate<String> receiver) {
    boolean isEmpty = true;
    String cursor = "0";
    do {
      List<String> arguments = new ArrayList<>(List.of(cursor, "COUNT", "1000"));
      if (pattern != null) {
        arguments.addAll(List.of("MATCH", pattern));
      }
      if (type != null) {
        arguments.addAll(List.of("TYPE", type));
      }
      List<?> reply = (List<?>) RedisReply.request(open, "SCAN", arguments);
      cursor = reply == null ? "0" : String.valueOf(reply.get(0));
      if (reply != null && reply.get(1) instanceof List<?> found) {
        isEmpty &= found.isEmpty();
        if (!found.stream().map(String::valueOf).allMatch(receiver)) {
          return false;
        }
      }
    } while (!cursor.equals("0"));
    // Redis modules can define new types, so an unknown type is an error only if the scan found no
    // key of that type.
    if (isEmpty && type != null && !type.matches("(?i)string|hash|list|set|zset|stream")) {
      throw TrimaranException.usage(
          "'" + type + "' is not a type of key",
          "use one of these values for --type: string, hash, list, set, zset or stream");
    }
    return true;
  }
}
