package dev.trimaran.testcluster.model;

import java.util.List;

/**
 * A request that a client has sent.
 *
 * @param service the system that received the request
 * @param commands the name of the Redis command or gRPC method, such as {@code INCRBY} or {@code
 *     Put}. For {@code EXEC}, the names of the transaction's commands follow.
 * @param keys the keys or stream names in the request, decoded as UTF-8
 * @param text a short description, such as {@code INCRBY balance 100}
 * @param isRoutine whether client libraries send such requests on their own, as they do for
 *     handshakes, discovery and keep-alives
 */
public record Request(
    Service service, List<String> commands, List<String> keys, String text, boolean isRoutine) {

  /** The maximum length of {@link #text}. A longer text is abbreviated. */
  public static final int MAX_TEXT_LENGTH = 120;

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

  /** Returns whether the request is the command, or a transaction with it. Case is ignored. */
  public boolean hasCommand(String name) {
    return commands.stream().anyMatch(name::equalsIgnoreCase);
  }

  @Override
  public String toString() {
    return text;
  }
}
