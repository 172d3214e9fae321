package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.command.CommandSpec;
import dev.trimaran.cache.core.command.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.pubsub.Subscriber;
import dev.trimaran.cache.core.pubsub.Subscriptions;
import dev.trimaran.cache.core.reply.Reply;
import dev.trimaran.cache.core.session.ClientState;
import dev.trimaran.cache.core.session.Outbox;
import dev.trimaran.cache.core.session.ReplyMode;
import dev.trimaran.cache.core.session.Session;
import dev.trimaran.cache.core.tracking.ClientTracking;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A client: its session, its transaction, and the request that it waits for. */
public final class Client implements Subscriber, ClientState {

  /** A request of a transaction, to be run at {@code EXEC}. */
  record Queued(CommandSpec spec, Arguments request) {}

  private static final int QUEUED_BYTES = 256;
  private static final int ARGUMENT_BYTES = 8;

  final Session session;
  final Outbox outbox;
  final ClientTracking tracker;
  private final Subscriptions subscriptions = new Subscriptions();
  final List<Queued> queue = new ArrayList<>();
  private long queuedBytes;
  final List<WatchedKey> watched = new ArrayList<>();
  boolean queueing;
  boolean queueingFailed;
  boolean overtaken;
  boolean postponed;

  private boolean inRequest;

  /** Messages that arrive while a request runs whose reply is dropped. */
  private @Nullable Reply pushes;

  @Nullable BlockedRequest waiting;

  Client(long id, Outbox outbox) {
    session = new Session(id, this, outbox);
    this.outbox = outbox;
    tracker = new ClientTracking(session);
  }

  public Session session() {
    return session;
  }

  @Override
  public Reply reply() {
    if (!inRequest || !dropsReply()) {
      return outbox.reply();
    }
    Reply kept = pushes;
    if (kept == null) {
      kept = new Reply();
      kept.resp3(outbox.reply().resp3());
      pushes = kept;
    }
    return kept;
  }

  boolean dropsReply() {
    return switch (session.replyMode()) {
      case OFF, SKIPPING -> true;
      case ON, SKIP_NEXT -> false;
    };
  }

  /** Whether a request joins a transaction whose node is not known yet. */
  boolean queuesForElsewhere(CommandSpec spec) {
    return queueing && session.port() != Session.Port.ALONE && !Transactions.runsAtOnce(spec);
  }

  /** One of its requests begins to run. */
  void beginRequest() {
    inRequest = true;
  }

  @Override
  public void wrote() {
    outbox.wrote();
  }

  @Override
  public boolean hearsOtherNodes() {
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
  public int queued() {
    return queueing ? queue.size() : -1;
  }

  @Override
  public long queuedBytes() {
    return queuedBytes;
  }

  /** Another request of the transaction. */
  void enqueue(CommandSpec spec, Arguments request) {
    queue.add(new Queued(spec, request));
    queuedBytes += bytes(request);
  }

  /** Whether a command is of a kind, or is the end of a transaction with a request of that kind. */
  boolean includes(CommandSpec spec, Predicate<CommandSpec> kind) {
    if (kind.test(spec)) {
      return true;
    }
    return queueing
        && spec.name().equals("exec")
        && queue.stream().map(Queued::spec).anyMatch(kind);
  }

  /** Bytes of a queued request. */
  static long bytes(Arguments request) {
    long sum = QUEUED_BYTES;
    for (int i = 0; i < request.count(); i++) {
      sum += ARGUMENT_BYTES + request.length(i);
    }
    return sum;
  }

  /** Ends the transaction and returns its requests. */
  List<Queued> takeQueue() {
    List<Queued> all = List.copyOf(queue);
    queue.clear();
    queuedBytes = 0;
    return all;
  }

  @Override
  public boolean overtaken() {
    return overtaken;
  }

  @Override
  public boolean blocked() {
    return waiting != null || postponed;
  }

  @Override
  public boolean timesOut() {
    return waiting != null && waiting.deadlineMs() > 0;
  }

  /** Whether its last request has no reply yet; until then its next one does not run. */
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
   * Ends a request whose reply was written after {@code mark}. Drops the reply if the client wants
   * none, but keeps messages of its channels. Then reports to the outbox whether the client has
   * subscriptions.
   */
  void answered(@Nullable CommandSpec spec, Reply reply, int mark) {
    inRequest = false;
    switch (session.replyMode()) {
      case ON -> {}
      case OFF -> drop(reply, mark);
      case SKIP_NEXT -> session.replyMode(ReplyMode.SKIPPING);
      case SKIPPING -> {
        drop(reply, mark);
        session.replyMode(ReplyMode.ON);
      }
    }
    if (spec != null && spec.is(Flag.PUBSUB)) {
      outbox.listening(subscriptions.any() || session.monitor());
    }
  }

  private void drop(Reply reply, int mark) {
    reply.rewind(mark);
    Reply kept = pushes;
    if (kept != null) {
      reply.append(kept);
      pushes = null;
    }
  }
}
