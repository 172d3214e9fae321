package dev.trimaran.cache.node.cluster;

import dev.trimaran.cache.core.protocol.session.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client of a simulated node, which may pipeline requests. If the node is still loading its
 * files, the client connects when the node starts listening.
 */
final class SimulatedClient {

  /** The reply to a request whose connection has been closed. */
  static final String CLOSED = "-the connection is closed";

  final SimulatedCache cache;

  /** RESP3 push messages, and everything that arrived while no request was outstanding. */
  final List<String> messages = new ArrayList<>();

  private final StringBuilder unsent = new StringBuilder();
  private final StringBuilder received = new StringBuilder();
  private final ArrayDeque<Consumer<String>> waiting = new ArrayDeque<>();
  private final Session.Port port;
  private @Nullable SimulatedSocket socket;
  private boolean closed;
  private int read;

  SimulatedClient(SimulatedCache cache, Session.Port port) {
    this.cache = cache;
    this.port = port;
    cache.clients.add(this);
  }

  /**
   * Sends a request whose words are separated by spaces.
   *
   * @param then receives a string as it is, an error with its leading {@code -}, {@code nil}, or an
   *     array as {@code [a, b]}
   */
  void ask(String request, Consumer<String> then) {
    ask(List.of(request.split(" ")), then);
  }

  /** Sends a request whose words may contain spaces. */
  void ask(List<String> words, Consumer<String> then) {
    if (unsent.isEmpty()) {
      cache.run(this::transmit);
    }
    unsent.append('*').append(words.size()).append("\r\n");
    for (String word : words) {
      unsent.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    waiting.add(then);
  }

  /** Passes the unsent requests to the node. Runs on the node's event loop. */
  void transmit() {
    if (socket == null && !closed) {
      socket = cache.accept(this, port, this::written, this::closedByNode);
    }
    if (closed) {
      cache.readable.add(this);
    } else if (socket != null && !unsent.isEmpty()) {
      socket.receive(unsent.toString());
    } else {
      return;
    }
    unsent.setLength(0);
  }

  private void written(String bytes) {
    received.append(bytes);
    cache.readable.add(this);
  }

  private void closedByNode() {
    closed = true;
    cache.readable.add(this);
  }

  /** Closes the connection. */
  void close() {
    cache.run(() -> {
      if (socket == null) {
        closedByNode();
      } else {
        socket.close();
      }
    });
  }

  /** Passes the received replies to their callbacks. */
  void receive() {
    for (read = 0; read < received.length(); ) {
      Consumer<String> then = received.charAt(read) == '>' ? null : waiting.poll();
      String reply = next();
      if (then == null) {
        messages.add(reply);
      } else {
        then.accept(reply);
      }
    }
    received.setLength(0);
    if (closed) {
      broken();
    }
  }

  private String next() {
    char type = received.charAt(read);
    int end = received.indexOf("\r", read);
    String line = received.substring(read + 1, end);
    read = end + 2;
    return switch (type) {
      case '-' -> "-" + line;
      case '_' -> "nil";
      case '$', '=' -> line.equals("-1") ? "nil" : bulk(Integer.parseInt(line));
      case '*', '~', '>' -> line.equals("-1") ? "nil" : array(Integer.parseInt(line));
      case '%' -> array(2 * Integer.parseInt(line));
      default -> line;
    };
  }

  private String array(int length) {
    List<String> elements = new ArrayList<>();
    for (int i = 0; i < length; i++) {
      elements.add(next());
    }
    return elements.toString();
  }

  private String bulk(int length) {
    read += length + 2;
    return received.substring(read - length - 2, read - 2);
  }

  /** Fails the outstanding requests, because the connection has been closed. */
  void broken() {
    closed = true;
    cache.clients.remove(this);
    while (!waiting.isEmpty()) {
      waiting.remove().accept(CLOSED);
    }
  }

  boolean isClosed() {
    return closed;
  }
}
