package dev.trimaran.cli.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Output;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.connection.cache.InfoFields;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import redis.clients.jedis.Protocol;

/** Base class of the cache subcommands that send a single request. */
abstract sealed class CacheSubcommand extends ConsoleCommand {

  @Mixin final CacheOptions connection = new CacheOptions();

  @Nullable Object send(String command, List<String> arguments) {
    return connection.connect().request(command, arguments);
  }

  /** Prints the value as plain text, or as an object with one field in JSON and YAML. */
  void printResult(String field, Object value) {
    output().result(Map.of(field, value), out -> printReply(out, value));
  }

  static TrimaranException keyNotFound(String key) {
    return TrimaranException.wrongState("NOT_FOUND", "there is no key " + key, "");
  }

  /** {@code trimaran cache get}. */
  @Command(
      name = "get",
      description = "Prints the string value of a key.",
      footer = {"", "Example:", "  trimaran cache get greeting"})
  static final class Get extends CacheSubcommand {

    @Parameters(paramLabel = "KEY", description = "Key to read.")
    String key = "";

    @Override
    public void run() {
      byte[] value =
          connection
              .connect()
              .execute(open -> {
                open.sendCommand(Protocol.Command.GET, key.getBytes(UTF_8));
                return open.getBinaryBulkReply();
              });
      if (value == null) {
        throw keyNotFound(key);
      }
      output()
          .result(
              Output.field("value", value),
              out -> {
                out.writeBytes(value);
                out.println();
              });
    }
  }

  /** {@code trimaran cache set}. */
  @Command(
      name = "set",
      description = "Sets a key to a string value.",
      footer = {"", "Example:", "  trimaran cache set greeting hello --ttl 60"})
  static final class Set extends CacheSubcommand {

    @Parameters(paramLabel = "KEY", index = "0", description = "Key to write.")
    String key = "";

    @Parameters(paramLabel = "VALUE", index = "1", description = "Value to store.")
    String value = "";

    @Option(
        names = "--ttl",
        converter = Converters.Seconds.class,
        paramLabel = "SECONDS",
        description = "Time to live of the key, in seconds (default: the key does not expire).")
    @Nullable Duration ttl;

    @Option(names = "--if-absent", description = "Set the key only if it does not exist.")
    boolean ifAbsent;

    @Option(names = "--if-present", description = "Set the key only if it already exists.")
    boolean ifPresent;

    @Override
    public void run() {
      List<String> arguments = new ArrayList<>(List.of(key, value));
      if (ttl != null) {
        arguments.addAll(List.of("PX", Long.toString(ttl.toMillis())));
      }
      if (ifAbsent) {
        arguments.add("NX");
      }
      if (ifPresent) {
        arguments.add("XX");
      }
      Object reply = send("SET", arguments);
      if (reply == null) {
        throw TrimaranException.wrongState(
            "CONDITION", "the key " + key + (ifAbsent ? " already exists" : " does not exist"), "");
      }
      printResult("set", reply);
    }
  }

  /** {@code trimaran cache del}. */
  @Command(
      name = "del",
      description = "Deletes keys and prints how many were deleted.",
      footer = {"", "Example:", "  trimaran cache del greeting session:42"})
  static final class Del extends CacheSubcommand {

    @Parameters(paramLabel = "KEY", arity = "1..*", description = "Keys to delete.")
    List<String> keys = List.of();

    @Override
    public void run() {
      printResult("removed", String.valueOf(send("DEL", keys)));
    }
  }

  /** {@code trimaran cache ttl}. */
  @Command(
      name = "ttl",
      description = {
        "Prints the remaining time to live of a key, in seconds.",
        "Prints \"none\" if the key does not expire."
      },
      footer = {"", "Example:", "  trimaran cache ttl greeting"})
  static final class Ttl extends CacheSubcommand {

    @Parameters(paramLabel = "KEY", description = "Key to inspect.")
    String key = "";

    @Override
    public void run() {
      long millis = Long.parseLong(String.valueOf(send("PTTL", List.of(key))));
      if (millis == -2) {
        throw keyNotFound(key);
      }
      printResult("ttl_seconds", millis < 0 ? "none" : millis / 1000.0);
    }
  }

  /** {@code trimaran cache expire}. */
  @Command(
      name = "expire",
      description = "Sets the time to live of an existing key.",
      footer = {"", "Example:", "  trimaran cache expire greeting 300"})
  static final class Expire extends CacheSubcommand {

    @Parameters(paramLabel = "KEY", index = "0", description = "Key that should expire.")
    String key = "";

    @Parameters(
        paramLabel = "SECONDS",
        index = "1",
        converter = Converters.Seconds.class,
        description = "Time to live, in seconds. A value of 0 or less deletes the key.")
    Duration ttl = Duration.ZERO;

    @Override
    public void run() {
      Object reply = send("PEXPIRE", List.of(key, Long.toString(ttl.toMillis())));
      if (!Long.valueOf(1).equals(reply)) {
        throw keyNotFound(key);
      }
      if (ttl.toMillis() > 0) {
        printResult("expires_in_seconds", ttl.toMillis() / 1000.0);
      } else {
        output().result(Map.of("expires_in_seconds", 0.0, "deleted", true), "deleted " + key);
      }
    }
  }

  /** {@code trimaran cache info}. */
  @Command(
      name = "info",
      description = "Prints the cache's statistics, as the Redis INFO command does.",
      footer = {"", "Example:", "  trimaran cache info memory stats"})
  static final class Info extends CacheSubcommand {

    @Parameters(
        paramLabel = "SECTION",
        arity = "0..*",
        description =
            "INFO sections to print, or \"everything\" for all sections (default: the server's"
                + " default sections).")
    List<String> sections = List.of();

    @Override
    public void run() {
      String text = String.valueOf(send("INFO", sections));
      if (text.isBlank()) {
        throw TrimaranException.wrongState(
            "NOT_FOUND",
            "the cache has no section " + String.join(" or ", sections),
            "trimaran cache info everything prints all sections");
      }
      Map<String, String> fields = InfoFields.of(text);
      output().result(fields, out -> text.lines().forEach(out::println));
    }
  }

  /** {@code trimaran cache do}. */
  @Command(
      name = "do",
      description = "Sends any Redis command and prints the reply.",
      footer = {"", "Example:", "  trimaran cache do HSET user:1 name Ada"})
  static final class Do extends CacheSubcommand {

    @Parameters(paramLabel = "COMMAND", index = "0", description = "Name of the Redis command.")
    String command = "";

    @Parameters(
        paramLabel = "ARGUMENT",
        index = "1..*",
        arity = "0..*",
        description = "Arguments of the Redis command.")
    List<String> arguments = List.of();

    @Override
    public void run() {
      Object reply = send(command, arguments);
      Map<String, @Nullable Object> data = new LinkedHashMap<>();
      data.put("reply", reply);
      output().result(data, out -> printReply(out, reply));
    }
  }

  /** Prints one element per line, and {@code (nil)} for null. */
  private static void printReply(PrintStream out, @Nullable Object reply) {
    if (reply instanceof List<?> list) {
      list.forEach(element -> printReply(out, element));
    } else {
      out.println(reply == null ? "(nil)" : reply.toString().stripTrailing());
    }
  }
}
