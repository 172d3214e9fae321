package dev.trimaran.cache.core.engine;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Effects;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.tracking.Tracking;
import dev.trimaran.cache.core.engine.Admission.Scope;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs commands that have passed all checks, writes their changes to the {@link Journal}, and
 * retries blocked requests.
 */
final class Runner {

  /** In place of a position in a buffer that had overflowed before the command began. */
  private static final int OUTPUT_LOST = -1;

  private final Databases databases;
  private final Randomness randomness;
  private final Journal journal;
  private final Effects effects;
  private final CommandObserver observer;
  private final Tracking tracking;
  private final Users users;
  private final ValueLimits limits;
  private final Admission admission;
  private final BlockedRequests blocking;

  /**
   * One reusable {@link Call} for each level of command nesting. Commands nest at most three deep:
   * {@code EXEC} runs a queued {@code EVAL}, and that script runs another command.
   */
  private final Call[] calls = new Call[3];

  private int depth;
  private long changes;

  Runner(EngineContext context, Changes changeSink, CommandObserver observer, Users users) {
    this.users = users;
    limits = changeSink.limits;
    admission = changeSink.admission;
    databases = changeSink.databases;
    blocking = changeSink.blocked;
    randomness = context.randomness();
    journal = context.journal();
    effects = changeSink;
    this.observer = observer;
    tracking = changeSink.tracking;
    Arrays.setAll(calls, _ -> new Call(databases, randomness, effects, limits));
  }

  BlockedRequests blocking() {
    return blocking;
  }

  /** Returns the number of changes since startup. */
  long changes() {
    return changes;
  }

  /**
   * Runs a command and journals its changes. If the command blocks, this method saves the request
   * so that it can be retried.
   */
  void run(Client client, CommandSpec spec, Arguments request, Reply reply, boolean mayBlock) {
    try {
      runAndJournal(client, spec, request, reply, mayBlock);
    } finally {
      calls[depth].end();
    }
  }

  /** Throws the {@code OOM} error if a transaction must not start. */
  void admit(List<Client.Queued> transaction) {
    admission.check(transaction, journal);
  }

  private Scope scope(Client client) {
    if (depth == 0) {
      return Scope.REQUEST;
    }
    return client.session.inScript() ? Scope.NESTED : Scope.TRANSACTION;
  }

  private void runAndJournal(
      Client client, CommandSpec spec, Arguments request, Reply reply, boolean mayBlock) {
    Call call = calls[depth];
    if (spec.is(Flag.WRITE)) {
      if (scope(client) != Scope.TRANSACTION) {
        journal.admit(request.span(), spec.is(Flag.DENYOOM));
      }
      journal.beforeChange(spec, client.session.database(), request);
    }
    int mark = beginReply(spec, reply);
    long changesBefore = changes;
    try {
      runTimed(client, spec, call.begin(client.session, request, reply, mayBlock));
    } catch (CommandException error) {
      discardIfOverflowed(client, spec, reply, mark);
      throw error;
    }
    recordChanges(call);
    if (discardIfOverflowed(client, spec, reply, mark)) {
      throw ClientMemoryErrors.ofReply(changes != changesBefore);
    }
    if (call.isBlocked()) {
      client.session.checkRetain(BlockedRequests.bytes(request));
      List<DatabaseKey> keys = BlockedRequests.keys(spec, request, client.session.database());
      blocking.add(
          new BlockedRequest(
              client,
              spec,
              request.detached(),
              keys,
              blocking.nextOrder(),
              call.blockedUntil(),
              call.onTimeout(),
              Objects.requireNonNullElse(call.onChange(), spec.handler())));
    }
  }

  /** Returns the position at which a command's reply starts, or {@link #OUTPUT_LOST}. */
  private static int beginReply(CommandSpec spec, Reply reply) {
    reply.rejectable(!spec.is(Flag.WRITE) && !spec.is(Flag.PUBSUB));
    return reply.hasOverflowed() ? OUTPUT_LOST : reply.length();
  }

  /**
   * Ends a command's reply. Returns true if the reply did not fit and an error must replace it.
   * Output that may include Pub/Sub messages cannot be replaced, so such a client is disconnected
   * instead.
   */
  private static boolean discardIfOverflowed(
      Client client, CommandSpec spec, Reply reply, int mark) {
    reply.rejectable(false);
    return reply.hasOverflowed()
        && mark != OUTPUT_LOST
        && (spec.is(Flag.READONLY) || !client.session.isSubscribed())
        && reply.recover(mark);
  }

  /**
   * Applies a request that was replicated from another node. The request is not journaled again.
   */
  void apply(Session session, CommandSpec spec, Arguments effect, Reply reply) {
    journal.beforeChange(spec, session.database(), effect);
    Call call = calls[depth].begin(session, effect, reply, false);
    try {
      Dispatcher.run(spec, call);
    } finally {
      call.end();
    }
    changes += call.dirty();
  }

  /** Counts and journals the changes of a completed call. */
  private void recordChanges(Call call) {
    if (call.dirty() > 0) {
      changes += call.dirty();
      if (!call.isJournaled()) {
        admission.journaled(call.arguments());
        journal.append(call.session().database(), call.arguments());
      }
    }
  }

  private void runTimed(Client client, CommandSpec spec, Call call) {
    Session session = call.session();
    try {
      admission.check(spec, call, scope(client));
    } catch (CommandException error) {
      spec.stats().recordRejection();
      throw error;
    }
    long startNanos = observer.begin(session, spec, call.arguments(), databases.now());
    databases.trackAccesses(!session.noTouch() || spec.name().equals("touch"));
    depth++;
    try {
      Dispatcher.run(spec, call);
    } catch (CommandException error) {
      spec.stats().recordFailure();
      throw error;
    } finally {
      depth--;
      databases.trackAccesses(true);
      observer.end(session, spec, call.arguments(), startNanos);
      if (client.tracker.isOn() && spec.is(Flag.READONLY) && !spec.runsScript()) {
        tracking.read(client.tracker, spec, call.arguments());
      }
    }
  }

  /** Unblocks a client with a timeout reply or an error. Returns false if it is not blocked. */
  boolean unblock(Client client, boolean asError) {
    BlockedRequest waiting = client.blockedRequest;
    if (waiting == null) {
      return false;
    }
    if (asError) {
      client.outbox.reply().error("UNBLOCKED client unblocked via CLIENT UNBLOCK");
      release(waiting);
    } else {
      timeOut(waiting);
    }
    return true;
  }

  private void timeOut(BlockedRequest waiting) {
    Client client = waiting.client();
    Call timeout = new Call(databases, randomness, effects, limits);
    waiting
        .onTimeout()
        .run(timeout.begin(client.session, waiting.request(), client.outbox.reply(), true));
    release(waiting);
  }

  /**
   * Retries the blocked requests whose keys have changed. Repeats until no request is ready,
   * because a retried request may change keys that other requests are waiting for.
   */
  void serveReady() {
    while (blocking.hasReady()) {
      for (BlockedRequest waiting : blocking.takeReady()) {
        if (waiting.client().blockedRequest == waiting) {
          tracking.begin(waiting.client().tracker);
          serve(waiting);
          tracking.end(waiting.client().tracker, false, waiting.spec());
        }
      }
    }
  }

  private void serve(BlockedRequest waiting) {
    Client client = waiting.client();
    Reply reply = client.outbox.reply();
    int mark = beginReply(waiting.spec(), reply);
    Call retryCall = new Call(databases, randomness, effects, limits);
    journal.beforeChange(waiting.spec(), client.session.database(), waiting.request());
    try {
      // The user may have lost its permissions while the request was blocked.
      users.check(client.session, waiting.spec(), waiting.request(), databases.now());
      retryCall.begin(client.session, waiting.request(), reply, true);
      admission.check(waiting.spec(), retryCall, Scope.NESTED);
      waiting.onChange().run(retryCall);
    } catch (CommandException error) {
      discardIfOverflowed(client, waiting.spec(), reply, mark);
      reply.rewind(mark);
      if (error == CommandErrors.WRONG_TYPE) {
        return; // The key has a different type, so the request stays blocked.
      }
      reply.refused(error);
      observer.counters.countError(error.text());
    } finally {
      retryCall.memory().release();
    }
    if (discardIfOverflowed(client, waiting.spec(), reply, mark)) {
      reply.refused(ClientMemoryErrors.ofReply(retryCall.dirty() > 0));
    }
    if (retryCall.isBlocked()) {
      return;
    }
    recordChanges(retryCall);
    release(waiting);
  }

  private void release(BlockedRequest waiting) {
    blocking.remove(waiting);
    waiting.client().outbox.wrote();
    waiting.client().outbox.unblocked();
  }

  /** Replies to the blocked requests that have timed out. */
  void timeOut(long nowMs) {
    Optional<BlockedRequest> timedOut = blocking.firstTimedOut(nowMs);
    while (timedOut.isPresent()) {
      timeOut(timedOut.get());
      timedOut = blocking.firstTimedOut(nowMs);
    }
  }
}
