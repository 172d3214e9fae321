package dev.trimaran.operations.connection.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.commands.ProtocolCommand;

/**
 * Sends a Redis command and converts the reply to plain data: a string, a number, null, or a list
 * of these. Bytes that are not valid UTF-8 become replacement characters.
 */
public final class RedisReply {

  private RedisReply() {}

  /** Sends a command with its arguments, and waits for the reply. */
  public static @Nullable Object request(
      Connection connection, String command, List<String> arguments) {
    ProtocolCommand name = () -> command.getBytes(UTF_8);
    connection.sendCommand(
        name, arguments.stream().map(text -> text.getBytes(UTF_8)).toArray(byte[][]::new));
    return plain(connection.getOne());
  }

  private static @Nullable Object plain(@Nullable Object reply) {
    return switch (reply) {
      case null -> null;
      case byte[] bytes -> new String(bytes, UTF_8);
      case List<?> list -> {
        List<@Nullable Object> plain = new ArrayList<>();
        list.forEach(element -> plain.add(plain(element)));
        yield plain;
      }
      case Number number -> number;
      case Exception failure -> "(error) " + failure.getMessage();
      default -> String.valueOf(reply);
    };
  }
}
