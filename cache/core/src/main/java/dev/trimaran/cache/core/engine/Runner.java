package dev.trimaran.cache.core.engine;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.command.Call;
import dev.trimaran.cache.core.command.CommandSpec;
import dev.trimaran.cache.core.command.Effects;
import dev.trimaran.cache.core.command.Flag;
import dev.trimaran.cache.core.keyspace.DatabaseKey;
import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.reply.Reply;
import dev.trimaran.cache.core.session.Session;
import dev.trimaran.cache.core.tracking.Tracking;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs commands that have passed all checks, writes their changes to the {@link Journal}, and
 * retries blocked requests.
 */
final class Runner {

  private final Databases databases;
  private final Randomness randomness;
  private final Journal journal;
  private final Effects effects;
  private final CommandObserver observer;
  private final Tracking tracking;
  private final BlockedRequests blocking;

  /**
   * One reusable {@link Call} per nesting level. There are at most three levels: {@code EXEC}, an
   * {@code EVAL} inside the transaction, and a request sent by that script.
   */
  private final Call[] calls = new Call[3];

  private int depth;
  private long changes;

  Runner(EngineContext context, Changes reports, CommandObserver observer) {
    databases = reports.databases;
    blocking = reports.blocked;
    randomness = context.randomness();
    journal = context.journal();
    effects = reports;
    this.observer = observer;
    tracking = reports.tracking;
    Arrays.setAll(calls, _ -> new Call(databases, randomness, effects));
  }

  BlockedRequests blocking() {
    return blocking;
  }

  /** Returns the number of changes since startup. */
  long changes() {
    return changes;
  }

  /** Runs a command and journals its changes. If the command blocks, saves its request. */
  void run(Client client, CommandSpec spec, Arguments request, Reply reply, boolean mayBlock) {
    Call one = calls[depth];
    if (spec.is(Flag.WRITE)) {
      journal.changing(spec, client.session.database(), request);
    }
    timed(client, spec, one.begin(client.session, request, reply, mayBlock));
    keep(one);
    if (one.blocked()) {
      List<DatabaseKey> keys = BlockedRequests.keys(spec, request, client.session.database());
      blocking.add(
          new BlockedRequest(
              client,
              spec,
              request.detached(),
              keys,
              blocking.nextOrder(),
              one.blockedUntil(),
              one.onTimeout(),
              Objects.requireNonNullElse(one.onChange(), spec.handler())));
    }
  }

  /**
   * Applies a request that was replicated from another node. The request is not journaled again.
   */
  void apply(Session session, CommandSpec spec, Arguments effect, Reply reply) {
    journal.changing(spec, session.database(), effect);
    Call one = calls[depth].begin(session, effect, reply, false);
    Dispatcher.run(spec, one);
    changes += one.dirty();
  }

  /** Counts and journals the changes of a completed call. */
  private void keep(Call done) {
    if (done.dirty() > 0) {
      changes += done.dirty();
      if (!done.journalled()) {
        journal.append(done.session().database(), done.arguments());
      }
    }
  }

  private void timed(Client client, CommandSpec spec, Call one) {
    Session session = one.session();
    long began = observer.begin(session, spec, one.arguments(), databases.now());
    databases.countsUses(!session.noTouch() || spec.name().equals("touch"));
    depth++;
    try {
      Dispatcher.run(spec, one);
    } catch (CommandException refused) {
      spec.stats().fail();
      throw refused;
    } finally {
      depth--;
      databases.countsUses(true);
      observer.end(session, spec, one.arguments(), began);
      if (client.tracker.isOn() && spec.is(Flag.READONLY) && !spec.runsScript()) {
        tracking.read(client.tracker, spec, one.arguments());
      }
    }
  }

  /** Unblocks a client with a timeout reply or an error. Returns false if it is not blocked. */
  boolean unblock(Client client, boolean asError) {
    BlockedRequest waiting = client.waiting;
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
    Call timeout = new Call(databases, randomness, effects);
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
        if (waiting.client().waiting == waiting) {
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
    int mark = reply.length();
    Call again = new Call(databases, randomness, effects);
    journal.changing(waiting.spec(), client.session.database(), waiting.request());
    try {
      waiting.onChange().run(again.begin(client.session, waiting.request(), reply, true));
    } catch (CommandException refused) {
      reply.rewind(mark);
      if (refused == CommandErrors.WRONG_TYPE) {
        return; // The key has a different type, so the request stays blocked.
      }
      reply.refused(refused);
      observer.counters.error(refused.text());
    }
    if (again.blocked()) {
      return;
    }
    keep(again);
    release(waiting);
  }

  private void release(BlockedRequest waiting) {
    blocking.remove(waiting);
    waiting.client().outbox.wrote();
    waiting.client().outbox.unblocked();
  }

  /** Replies to the blocked requests that have timed out. */
  void timeOut(long nowMs) {
    Optional<BlockedRequest> overdue = blocking.overdue(nowMs);
    while (overdue.isPresent()) {
      timeOut(overdue.get());
      overdue = blocking.overdue(nowMs);
    }
  }
}
