package dev.trimaran.testcluster.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.trimaran.base.resp.RespStream;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Relays a Redis connection message by message, and injects the faults of single requests.
 *
 * <p>Redis replies in the order of the requests, so a queue pairs each reply with its request, also
 * in a pipeline. A transaction is one request, its {@code EXEC}, because the queued commands have
 * no effect before it.
 */
final class RedisConnection extends Connection {

  private static final Set<String> ROUTINE =
      Set.of(
          "ASKING AUTH CLIENT CLUSTER COMMAND CONFIG DISCARD HELLO INFO PING QUIT READONLY READWRITE RESET"
              .concat(" ROLE SELECT UNWATCH")
              .split(" "));

  private static final byte[] REJECTED =
      "-ERR the request was rejected by an injected fault\r\n".getBytes(UTF_8);

  /** The treatment of a request's reply. */
  private enum Reply {
    FORWARD,
    REPLACE_WITH_ERROR,
    LOSE
  }

  private final Interceptor interceptor;
  private final Delays delays;
  private final Queue<Reply> expected = new ConcurrentLinkedQueue<>();
  private @Nullable List<List<String>> transaction;
  private boolean repliesAreOff;
  private boolean skipsNextReply;
  private volatile boolean isSubscriber;

  RedisConnection(Socket client, Gate gate, Interceptor interceptor, Delays delays) {
    super(client, gate);
    this.interceptor = interceptor;
    this.delays = delays;
  }

  @Override
  boolean isSubscriber() {
    return isSubscriber;
  }

  @Override
  void forwardRequests() throws IOException {
    var in = new BufferedInputStream(client.getInputStream());
    for (Resp request = Resp.read(in); request != null; request = Resp.read(in)) {
      if (forward(request) == Reply.LOSE) {
        // Later requests of a pipeline must not execute, or their replies would be lost too.
        in.transferTo(OutputStream.nullOutputStream());
      }
    }
  }

  private Reply forward(Resp request) throws IOException {
    byte[] bytes = request.bytes();
    Reply reply = Reply.FORWARD;
    if (hasOneReply(request.words())) {
      Interceptor.Fault fault = chooseFault(request.words()).orElse(null);
      switch (fault == null ? null : fault.mode()) {
        case null -> {}
        case LOSE_REPLY -> reply = Reply.LOSE;
        case REJECT -> {
          // A harmless substitute keeps the error in its place among the other replies.
          bytes =
              RespStream.encode(List.of(name(request.words()).equals("EXEC") ? "DISCARD" : "PING"));
          reply = Reply.REPLACE_WITH_ERROR;
        }
        case DELAY -> {
          if (!delays.start(Objects.requireNonNull(fault).delay()).join()) {
            throw new IOException("the delayed request was dropped");
          }
        }
      }
      expected.add(reply);
    }
    send(server, bytes, bytes.length);
    return reply;
  }

  /**
   * Returns false for subscriptions and after {@code CLIENT REPLY}, which have other numbers of
   * replies.
   */
  private boolean hasOneReply(List<String> words) {
    if (words.isEmpty()) {
      return false;
    }
    String name = name(words);
    if (name.endsWith("SUBSCRIBE")) {
      isSubscriber |= !name.contains("UNSUB");
      return false;
    }
    boolean isSkipped = skipsNextReply;
    skipsNextReply = false;
    if (name.equals("CLIENT") && words.size() == 3 && words.get(1).equalsIgnoreCase("REPLY")) {
      skipsNextReply = words.get(2).equalsIgnoreCase("SKIP");
      repliesAreOff = words.get(2).equalsIgnoreCase("OFF") || (repliesAreOff && skipsNextReply);
      return !repliesAreOff && !skipsNextReply;
    }
    return !repliesAreOff && !isSkipped;
  }

  private Optional<Interceptor.Fault> chooseFault(List<String> words) throws IOException {
    String name = name(words);
    List<List<String>> queued = transaction == null ? List.of() : transaction;
    if (name.equals("EXEC") || name.equals("DISCARD") || name.equals("RESET")) {
      transaction = null;
    } else if (transaction != null) {
      transaction.add(words);
      return Optional.empty();
    } else if (name.equals("MULTI")) {
      transaction = new ArrayList<>();
      return Optional.empty();
    }
    return interceptor.isActive()
        ? interceptor.intercept(describe(words, name.equals("EXEC") ? queued : List.of()))
        : Optional.empty();
  }

  private Request describe(List<String> words, List<List<String>> queued) throws IOException {
    List<List<String>> commands = Stream.concat(Stream.of(words), queued.stream()).toList();
    String name = name(words);
    List<String> keys = new ArrayList<>();
    for (List<String> command : commands) {
      keys.addAll(keys(command));
    }
    // The arguments of routine commands can include passwords.
    String text = ROUTINE.contains(name) ? name : text(words);
    if (!queued.isEmpty()) {
      text += queued.stream().map(RedisConnection::text).collect(joining("; ", " (", ")"));
    }
    List<String> names = commands.stream().map(RedisConnection::name).toList();
    return new Request(Service.CACHE, names, keys, text, ROUTINE.contains(name));
  }

  /** Asks the server, which knows the position of the keys in each command. */
  private List<String> keys(List<String> command) throws IOException {
    if (command.size() == 1 || ROUTINE.contains(name(command))) {
      return List.of();
    }
    List<String> question =
        Stream.concat(Stream.of("COMMAND", "GETKEYS"), command.stream()).toList();
    Resp reply = Resp.call(server.getPort(), question);
    return reply.isError() ? List.of() : reply.words();
  }

  private static String name(List<String> words) {
    return words.getFirst().toUpperCase(Locale.ROOT);
  }

  private static String text(List<String> words) {
    return Stream.concat(Stream.of(name(words)), words.stream().skip(1)).collect(joining(" "));
  }

  @Override
  void forwardReplies() throws IOException {
    var in = new BufferedInputStream(server.getInputStream());
    for (Resp reply = Resp.read(in); reply != null; reply = Resp.read(in)) {
      switch (reply.isPush() ? null : expected.poll()) {
        case null -> send(client, reply.bytes(), reply.bytes().length);
        case FORWARD -> send(client, reply.bytes(), reply.bytes().length);
        case REPLACE_WITH_ERROR -> send(client, REJECTED, REJECTED.length);
        case LOSE -> {
          return;
        }
      }
    }
  }
}
