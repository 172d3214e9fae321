package dev.trimaran.testcluster.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.resp.RespStream;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor;
import dev.trimaran.testcluster.spi.Interceptor.Candidate;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Relays a Redis connection message by message, and injects the faults of single requests.
 *
 * <p>Redis replies in the order of the requests, so a queue pairs each reply with its request, also
 * in a pipeline. A command that must not execute is replaced with a harmless substitute, which
 * keeps its error in place among the other replies.
 */
class RedisConnection extends Connection {

  private static final String REJECTED = "ERR the request was rejected by an injected fault";
  private static final String READONLY = "READONLY You can't write against a read only replica.";
  private static final String LOADING = "LOADING Redis is loading the dataset in memory";
  private static final String OOM = "OOM command not allowed when used memory > 'maxmemory'.";

  /** The errors of a script that tries to write although it was started as read-only. */
  private static final Pattern SCRIPT_WRITE =
      Pattern.compile(
          "ERR Write commands are not allowed from read-only scripts\\."
              + "|ERR Can not execute a script with write flag.*");

  /** The treatment of a request's reply. */
  private sealed interface Reply {
    record Forward() implements Reply {}

    record Replace(String error) implements Reply {}

    record ReplaceScriptWrite(String error) implements Reply {}

    record Lose() implements Reply {}

    /** The reply can be lost if it carries data, however long ago the request has arrived. */
    record Deliver(RedisCommand command, long arrivalNanos) implements Reply {}
  }

  /** The bytes that the server receives for a command, and the treatment of their reply. */
  private record Exchange(byte[] request, Reply reply) {
    static Exchange substitute(Reply reply, String... words) {
      return new Exchange(RespStream.encode(List.of(words)), reply);
    }
  }

  private final Interceptor interceptor;
  private final Delays delays;

  /** The hashes of the requests that have found a queue empty, on any connection. */
  private final Set<Integer> polls;

  private boolean isObserver;
  private final Queue<Reply> expected = new ConcurrentLinkedQueue<>();
  private @Nullable List<RedisCommand> transaction;
  private boolean repliesAreOff;
  private boolean skipsNextReply;
  private volatile boolean isSubscriber;

  RedisConnection(
      Socket client, Gate gate, Interceptor interceptor, Delays delays, Set<Integer> polls) {
    super(client, gate);
    this.polls = polls;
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
      observe(request);
      var command = RedisCommand.of(request);
      Optional<CompletableFuture<Boolean>> outage = interceptor.outage(Service.CACHE);
      if (outage.isPresent() && !command.isHandshake() && !isObserver) {
        outage.get().thenRun(this::endReplies);
        discardRequests(in);
      } else if (!hasOneReply(command)) {
        send(server, request.bytes(), request.bytes().length);
      } else {
        Exchange exchange = plan(command);
        trackTransaction(command, exchange.reply());
        expected.add(exchange.reply());
        send(server, exchange.request(), exchange.request().length);
        if (exchange.reply() instanceof Reply.Lose) {
          // Later requests of a pipeline must not execute, or their replies would be lost too.
          discardRequests(in);
        }
      }
    }
  }

  /** Lets a subclass see each request before a fault applies. */
  void observe(Resp request) {}

  private void discardRequests(BufferedInputStream in) throws IOException {
    CompletableFuture<Boolean> finished = delays.onDrop(this::close);
    try {
      in.transferTo(OutputStream.nullOutputStream());
    } finally {
      finished.complete(true);
    }
  }

  /**
   * Closes one direction, so that a client which is sending sees the end of the stream and no TCP
   * reset.
   */
  private void endReplies() {
    try {
      client.shutdownOutput();
    } catch (IOException e) {
      close();
    }
  }

  private Exchange plan(RedisCommand command) throws IOException {
    var unchanged = new Exchange(command.message().bytes(), new Reply.Forward());
    Optional<List<String>> login = command.withoutObserverLogin();
    isObserver |= login.isPresent();
    if (isObserver) {
      return login
          .map(words -> new Exchange(RespStream.encode(words), unchanged.reply()))
          .orElse(unchanged);
    }
    Interceptor.Fault fault =
        interceptor.isActive() ? interceptor.intercept(describe(command)).orElse(null) : null;
    if (fault == null) {
      return transaction == null && (command.waitsForData() || command.takesData())
          ? new Exchange(unchanged.request(), new Reply.Deliver(command, System.nanoTime()))
          : unchanged;
    }
    return switch (fault.mode()) {
      case LOSE_REPLY, OUTAGE -> new Exchange(unchanged.request(), new Reply.Lose());
      case DISCONNECT, OUTAGE_BEFORE -> Exchange.substitute(new Reply.Lose(), "PING");
      case REJECT ->
          Exchange.substitute(
              new Reply.Replace(REJECTED), command.endsTransaction() ? "DISCARD" : "PING");
      case LOADING -> reject(command, LOADING);
      case READONLY -> rejectWrite(command, READONLY);
      case OOM -> rejectWrite(command, OOM);
      case NOSCRIPT ->
          Exchange.substitute(new Reply.Forward(), command.name(), "0".repeat(40), "0");
      case DELAY -> {
        if (!delays.start(fault.delay()).join()) {
          throw new IOException("the delayed request was dropped");
        }
        yield unchanged;
      }
    };
  }

  /** As in Redis, a script runs until it tries to write. */
  private Exchange rejectWrite(RedisCommand command, String error) {
    return command.runsWritableScript() && transaction == null
        ? new Exchange(
            command.message().renamed(command.name() + "_RO"), new Reply.ReplaceScriptWrite(error))
        : reject(command, error);
  }

  private static Exchange reject(RedisCommand command, String error) {
    // ECHO lacks its argument, so the server also aborts an open transaction at its EXEC.
    return command.name().equals("EXEC")
        ? Exchange.substitute(
            new Reply.Replace("EXECABORT Transaction discarded because of: " + error), "DISCARD")
        : Exchange.substitute(new Reply.Replace(error), "ECHO");
  }

  /**
   * Returns false for subscriptions and after {@code CLIENT REPLY}, which have other numbers of
   * replies.
   */
  private boolean hasOneReply(RedisCommand command) {
    List<String> words = command.message().words();
    if (words.isEmpty()) {
      return false;
    }
    String name = command.name();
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

  private Candidate describe(RedisCommand command) throws IOException {
    var requests = new RedisRequests(server.getPort());
    if (command.name().equals("MULTI") || (transaction != null && !command.endsTransaction())) {
      return requests.describeStep(command);
    }
    return requests.describe(
        command, transaction != null && command.name().equals("EXEC") ? transaction : List.of());
  }

  private void trackTransaction(RedisCommand command, Reply reply) {
    if (command.endsTransaction()) {
      transaction = null;
    } else if (reply instanceof Reply.Forward) {
      if (transaction != null) {
        transaction.add(command);
      } else if (command.name().equals("MULTI")) {
        transaction = new ArrayList<>();
      }
    }
  }

  @Override
  void forwardReplies() throws IOException {
    var in = new BufferedInputStream(server.getInputStream());
    for (Resp reply = Resp.read(in); reply != null; reply = Resp.read(in)) {
      switch (reply.isPush() ? null : expected.poll()) {
        case null -> send(client, reply.bytes(), reply.bytes().length);
        case Reply.ReplaceScriptWrite(String error) -> {
          if (reply.isError()) {
            sendError(SCRIPT_WRITE.matcher(reply.words().getFirst()).replaceFirst(error));
          } else {
            send(client, reply.bytes(), reply.bytes().length);
          }
        }
        case Reply.Forward() -> send(client, reply.bytes(), reply.bytes().length);
        case Reply.Replace(String error) -> sendError(error);
        case Reply.Deliver delivery -> {
          if (isLost(delivery, reply)) {
            return;
          }
          send(client, reply.bytes(), reply.bytes().length);
        }
        case Reply.Lose() -> {
          return;
        }
      }
    }
  }

  private boolean isLost(Reply.Deliver delivery, Resp reply) throws IOException {
    RedisCommand command = delivery.command();
    int hash = Arrays.hashCode(command.message().bytes());
    // A read of pending entries names its stream even if it has found none.
    if (reply.isEmpty()
        || (command.name().startsWith("XREAD")
            && command.message().words().containsAll(reply.words()))) {
      if (command.takesData()) {
        polls.add(hash);
      }
      return false;
    }
    if (reply.isError()
        || !interceptor.isActive()
        || !(command.waitsForData() || polls.contains(hash))) {
      return false;
    }
    Candidate request = new RedisRequests(server.getPort()).describe(command, List.of());
    return interceptor.intercept(request.delivery(delivery.arrivalNanos())).isPresent();
  }

  private void sendError(String error) throws IOException {
    byte[] bytes = ("-" + error + "\r\n").getBytes(UTF_8);
    send(client, bytes, bytes.length);
  }
}
