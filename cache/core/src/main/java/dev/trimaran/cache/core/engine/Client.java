package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.pubsub.Subscriber;
import dev.trimaran.cache.core.commands.pubsub.Subscriptions;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.tracking.ClientTracking;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.ClientState;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.ReplyMode;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The engine's state for one client: its session, its transaction, and its blocked request. */
public final class Client implements Subscriber, ClientState {

  /** A request of a transaction, to be run at {@code EXEC}. */
  record Queued(CommandSpec spec, Arguments request) {}

  private static final int REQUEST_OVERHEAD_BYTES = 256;
  private static final int ARGUMENT_OVERHEAD_BYTES = 8;

  final Session session;
  final Outbox outbox;
  final ClientTracking tracker;
  private final Subscriptions subscriptions = new Subscriptions();
  final ArrayList<Queued> queue = new ArrayList<>();
  private long queuedBytes;

  /** The memory of the queue, including the space that large arrays waste. */
  long queuedHeapBytes;

  final ArrayList<WatchedKey> watched = new ArrayList<>();
  boolean queueing;
  boolean queueingFailed;
  boolean watchedKeyChanged;
  boolean postponed;

  /** The outcome of the most recent request. */
  Outcome outcome = Outcome.SUCCEEDED;

  private boolean inRequest;

  /**
   * A temporary buffer for push messages that arrive while one of this client's requests is running
   * with replies turned off ({@code CLIENT REPLY}). The request's reply is discarded, but these
   * messages must still be delivered.
   */
  private @Nullable Reply pushes;

  @Nullable BlockedRequest blockedRequest;

  Client(long id, Outbox outbox) {
    session = new Session(id, this, outbox);
    this.outbox = outbox;
    tracker = new ClientTracking(session);
  }

  @Override
  public Session session() {
    return session;
  }

  @Override
  public Reply reply() {
    if (!inRequest || !dropsReply()) {
      return outbox.reply();
    }
    Reply buffer = pushes;
    if (buffer == null) {
      buffer = new Reply(Long.MAX_VALUE, session.budget()::hasRoom);
      buffer.resp3(outbox.reply().resp3());
      pushes = buffer;
    }
    return buffer;
  }

  boolean dropsReply() {
    return switch (session.replyMode()) {
      case OFF, SKIPPING -> true;
      case ON, SKIP_NEXT -> false;
    };
  }

  /**
   * Returns whether the command will be queued in a transaction that may later run on another node.
   */
  boolean queuesForRemote(CommandSpec spec) {
    return queueing
        && session.port() != Session.Port.STANDALONE
        && !Transactions.runsImmediately(spec);
  }

  /** Marks the start of one of this client's requests. */
  void beginRequest() {
    inRequest = true;
  }

  @Override
  public void wrote() {
    outbox.wrote();
  }

  @Override
  public boolean receivesRemoteEvents() {
    return session.port() != Session.Port.CLUSTER;
  }

  @Override
  public Subscriptions subscriptions() {
    return subscriptions;
  }

  @Override
  public int channels() {
    return subscriptions.channels();
  }

  @Override
  public int patterns() {
    return subscriptions.patterns();
  }

  @Override
  public int shards() {
    return subscriptions.shards();
  }

  @Override
  public int queuedCount() {
    return queueing ? queue.size() : -1;
  }

  @Override
  public long queuedBytes() {
    return queuedBytes;
  }

  /** Adds a request to the transaction. */
  void enqueue(CommandSpec spec, Arguments request) {
    queue.add(new Queued(spec, request));
    long bytes = bytes(request);
    queuedBytes += bytes;
    queuedHeapBytes += ClientBudget.arrayBytes(bytes);
    session.budget().add(ClientBudget.arrayBytes(bytes));
  }

  /**
   * Returns whether the command matches the predicate. For {@code EXEC}, also returns true if any
   * queued command matches.
   */
  boolean runsMatching(CommandSpec spec, Predicate<CommandSpec> predicate) {
    if (predicate.test(spec)) {
      return true;
    }
    if (queueing && spec.name().equals("exec")) {
      for (Queued queued : queue) {
        if (predicate.test(queued.spec())) {
          return true;
        }
      }
    }
    return false;
  }

  /** Estimates the memory that a queued request uses, in bytes. */
  static long bytes(Arguments request) {
    long sum = REQUEST_OVERHEAD_BYTES;
    for (int i = 0; i < request.count(); i++) {
      sum += ARGUMENT_OVERHEAD_BYTES + request.length(i);
    }
    return sum;
  }

  /** Clears the transaction queue and returns its requests. */
  List<Queued> takeQueue() {
    List<Queued> all = List.copyOf(queue);
    queue.clear();
    queue.trimToSize();
    session.budget().add(-queuedHeapBytes);
    queuedHeapBytes = 0;
    queuedBytes = 0;
    return all;
  }

  @Override
  public boolean watchedKeyChanged() {
    return watchedKeyChanged;
  }

  @Override
  public boolean blocked() {
    return blockedRequest != null || postponed;
  }

  @Override
  public boolean hasTimeout() {
    return blockedRequest != null && blockedRequest.deadlineMs() > 0;
  }

  /**
   * Returns whether the client's last request is still waiting for its reply. The client's next
   * request must not run until that reply has been written.
   */
  public boolean isBlocked() {
    return blocked();
  }

  @Override
  public long redirection() {
    return tracker.redirection();
  }

  @Override
  public String trackingFlags() {
    return tracker.flags();
  }

  /**
   * Completes a request. The request's reply starts at offset {@code mark} in {@code reply}. If the
   * client has turned replies off, the reply is discarded but published messages are kept. After a
   * pub/sub command, this method also informs the outbox whether the client is still listening for
   * messages.
   */
  void finishRequest(@Nullable CommandSpec spec, Reply reply, int mark) {
    inRequest = false;
    switch (session.replyMode()) {
      case ON -> {}
      case OFF -> discardReply(reply, mark);
      case SKIP_NEXT -> session.replyMode(ReplyMode.SKIPPING);
      case SKIPPING -> {
        discardReply(reply, mark);
        session.replyMode(ReplyMode.ON);
      }
    }
    if (spec != null && spec.is(Flag.PUBSUB)) {
      outbox.listening(subscriptions.hasAny() || session.isMonitoring());
    }
  }

  private void discardReply(Reply reply, int mark) {
    reply.rewind(mark);
    Reply buffer = pushes;
    if (buffer != null) {
      reply.append(buffer);
      pushes = null;
    }
  }
}
