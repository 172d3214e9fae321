package dev.trimaran.testcluster.model;

import java.util.List;
import java.util.Map;

/**
 * A request that a client has sent.
 *
 * @param service the system that received the request
 * @param commands the name of the Redis command or gRPC method, such as {@code INCRBY} or {@code
 *     Put}. For {@code EXEC}, the names of the transaction's commands follow.
 * @param keys the keys or stream names in the request, decoded as UTF-8. A key that is not valid
 *     UTF-8 has its binary bytes written as {@code \xNN}.
 * @param text a short description, such as {@code INCRBY balance 100}
 * @param isRoutine whether client libraries send such requests on their own, as they do for
 *     handshakes, discovery and keep-alives
 */
public record Request(
    Service service, List<String> commands, List<String> keys, String text, boolean isRoutine) {

  /** The maximum length of {@link #text}. A longer text is abbreviated. */
  public static final int MAX_TEXT_LENGTH = 120;

  /** The event store's methods that are variants of a basic operation. */
  private static final Map<String, String> OPERATIONS =
      Map.of(
          "AppendEvents",
          "Append",
          "AppendRecords",
          "Append",
          "AppendSession",
          "Append",
          "BatchAppend",
          "Append",
          "ReadEvents",
          "Read",
          "DeleteStream",
          "Delete");

  /** Copies the lists, and makes the text printable. */
  public Request {
    commands = List.copyOf(commands);
    keys = List.copyOf(keys);
    if (text.length() > MAX_TEXT_LENGTH) {
      text = text.substring(0, MAX_TEXT_LENGTH - 3) + "...";
    }
    text = text.replaceAll("\\p{Cc}", "?");
  }

  /** Returns the name of the Redis command or gRPC method. */
  public String command() {
    return commands.getFirst();
  }

  /**
   * Returns whether the request is the command, or a transaction with it. Case is ignored. {@code
   * Append}, {@code Read} and {@code Delete} include their variants, such as the toolkit's {@code
   * AppendEvents}, unless the request is routine.
   */
  public boolean hasCommand(String name) {
    return commands.stream()
        .anyMatch(command ->
            name.equalsIgnoreCase(command)
                || (!isRoutine && name.equalsIgnoreCase(OPERATIONS.get(command))));
  }

  @Override
  public String toString() {
    return text;
  }
}
