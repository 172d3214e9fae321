package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.cache.cluster.routing.ConnectedClient;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A connection to a simulated node. It may send requests before earlier ones are answered. */
final class SimulatedClient implements Outbox {

  /** The reply to a request whose node has ended. */
  static final String CLOSED = "-the connection is closed";

  final SimulatedCache cache;

  /** What has come while no request was open. */
  final List<String> messages = new ArrayList<>();

  private final Reply replies = new Reply();
  private final ArrayDeque<Arguments> unsent = new ArrayDeque<>();
  private final ArrayDeque<Consumer<String>> waiting = new ArrayDeque<>();
  private final Session.Port port;
  private @Nullable ConnectedClient routed;
  private boolean halted;
  private boolean closed;
  private int read;

  SimulatedClient(SimulatedCache cache, Session.Port port) {
    this.cache = cache;
    this.port = port;
    cache.clients.add(this);
  }

  /**
   * Sends a request of words.
   *
   * @param then gets a string as it is, an error with its {@code -}, {@code nil}, or {@code [a, b]}
   */
  void ask(String request, Consumer<String> then) {
    unsent.add(Arguments.of(request.split(" ")));
    waiting.add(then);
    cache.run(this::proceed);
  }

  private void proceed() {
    if (routed == null) {
      routed = cache.node.router().open(this, port);
    }
    while (!halted && !unsent.isEmpty()) {
      halted = !routed.request(unsent.remove());
    }
  }

  void receive() {
    List<String> all = new ArrayList<>();
    for (read = 0; read < replies.length(); ) {
      all.add(next());
    }
    replies.clear();
    all.forEach(reply ->
        Objects.requireNonNullElse(waiting.poll(), (Consumer<String>) messages::add).accept(reply));
  }

  private String next() {
    int begin = read;
    while (replies.array()[read] != '\r') {
      read++;
    }
    String line = new String(replies.array(), begin + 1, read - begin - 1, ISO_8859_1);
    read += 2;
    return switch (replies.array()[begin]) {
      case '-' -> "-" + line;
      case '$' -> line.equals("-1") ? "nil" : bulk(Integer.parseInt(line));
      case '*' ->
          line.equals("-1")
              ? "nil"
              : IntStream.range(0, Integer.parseInt(line))
                  .mapToObj(_ -> next())
                  .toList()
                  .toString();
      default -> line;
    };
  }

  private String bulk(int length) {
    read += length + 2;
    return new String(replies.array(), read - length - 2, length, ISO_8859_1);
  }

  /** Its node has ended. */
  void broken() {
    closed = true;
    while (!waiting.isEmpty()) {
      waiting.remove().accept(CLOSED);
    }
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public Reply reply() {
    return replies;
  }

  @Override
  public void wrote() {}

  @Override
  public void unblocked() {
    halted = false;
    cache.run(this::proceed);
  }

  @Override
  public void close() {}
}
