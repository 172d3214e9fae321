package dev.trimaran.cache.core.engine;

import static dev.trimaran.cache.core.commands.spec.Flag.ALLOW_BUSY;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.List;
import java.util.Set;

/** Implements {@code MULTI}, {@code EXEC}, {@code DISCARD}, {@code WATCH}, {@code UNWATCH}. */
final class Transactions {

  private static final Set<String> NOT_QUEUED =
      Set.of("exec", "discard", "multi", "watch", "quit", "reset");
  static final Word EXEC = Word.of("EXEC");
  private static final CommandException NESTED =
      new CommandException("ERR MULTI calls can not be nested");
  private static final CommandException EXEC_WITHOUT_MULTI =
      new CommandException("ERR EXEC without MULTI");
  private static final CommandException DISCARD_WITHOUT_MULTI =
      new CommandException("ERR DISCARD without MULTI");
  private static final CommandException WATCH_INSIDE_MULTI =
      new CommandException("ERR WATCH inside MULTI is not allowed");
  private static final CommandException ABORTED =
      new CommandException("EXECABORT Transaction discarded because of previous errors.");

  private final CacheEngine engine;
  private final Users users;

  private Transactions(CacheEngine engine, Users users) {
    this.engine = engine;
    this.users = users;
  }

  /** Returns whether a command runs immediately, even inside a transaction. */
  static boolean runsImmediately(CommandSpec spec) {
    return NOT_QUEUED.contains(spec.name());
  }

  static void register(CommandTable table, CacheEngine engine, Users users) {
    Transactions target = new Transactions(engine, users);
    Flag[] flags = {NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY};
    table.add(
        spec("multi", 1, "1.2.0", flags).docs("Starts a transaction.", "").build(target::multi));
    table.add(
        spec("exec", 1, "1.2.0", NOSCRIPT, LOADING, STALE, Flag.SKIP_SLOWLOG)
            .docs("Runs the requests of the transaction.", "")
            .build(target::exec));
    table.add(
        spec("discard", 1, "2.0.0", flags)
            .docs("Discards the transaction.", "")
            .build(target::discard));
    table.add(
        spec("watch", -2, "2.2.0", flags)
            .keys(KeySpec.range(1, -1, 1, KeyUse.METADATA))
            .docs(
                "Watches keys. The next transaction fails if any of them changes.", "key [key ...]")
            .build(target::watch));
    table.add(
        spec("unwatch", 1, "2.2.0", flags)
            .docs("Stops watching all keys.", "")
            .build(target::unwatch));
  }

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).group(Group.TRANSACTIONS, since);
  }

  private void multi(Call call) {
    Client client = engine.current();
    if (client.queueing) {
      throw NESTED;
    }
    client.queueing = true;
    call.reply().ok();
  }

  private void exec(Call call) {
    Client client = engine.current();
    if (!client.queueing) {
      throw EXEC_WITHOUT_MULTI;
    }
    boolean queueingFailed = client.queueingFailed;
    boolean watchedKeyChanged =
        client.watchedKeyChanged || Watches.anyExpired(client, engine.databases()::database);
    long queuedBytes = client.queuedHeapBytes;
    List<Client.Queued> queue = client.takeQueue();
    end(client);
    if (queueingFailed) {
      throw ABORTED;
    }
    Reply reply = call.reply();
    if (watchedKeyChanged) {
      reply.nilArray();
      return;
    }
    client.session.budget().add(queuedBytes); // The requests stay in memory while they run.
    try {
      engine.runner().admit(queue);
    } catch (CommandException reason) {
      client.session.budget().add(-queuedBytes);
      throw abort(client, engine.watches(), reason);
    }
    reply.array(queue.size());
    engine.journal().begin();
    for (Client.Queued queued : queue) {
      runQueued(client, queued, reply);
    }
    engine.journal().end();
    client.session.budget().add(-queuedBytes);
  }

  private void runQueued(Client client, Client.Queued queued, Reply reply) {
    int mark = reply.length();
    try {
      long nowMs = engine.databases().now();
      users.checkAtExec(client.session, queued.spec(), queued.request(), nowMs);
      engine.runner().run(client, queued.spec(), queued.request(), reply, false);
    } catch (CommandException error) {
      reply.rewind(mark);
      reply.refused(error);
      engine.counters().countError(error.text());
    }
  }

  private void discard(Call call) {
    Client client = engine.current();
    if (!client.queueing) {
      throw DISCARD_WITHOUT_MULTI;
    }
    end(client);
    call.reply().ok();
  }

  private void end(Client client) {
    end(client, engine.watches());
  }

  /** Discards a client's transaction state and unwatches all of its keys. */
  static void end(Client client, Watches watches) {
    client.queueing = false;
    client.queueingFailed = false;
    client.watchedKeyChanged = false;
    client.takeQueue();
    watches.unwatch(client);
  }

  /**
   * Discards a transaction whose {@code EXEC} was rejected, and returns the error for the client.
   */
  static CommandException abort(Client client, Watches watches, CommandException reason) {
    end(client, watches);
    String text = reason.text();
    return new CommandException(
        "EXECABORT Transaction discarded because of: "
            + (text.startsWith("ERR ") ? text.substring(4) : text));
  }

  private void watch(Call call) {
    Client client = engine.current();
    if (client.queueing) {
      throw WATCH_INSIDE_MULTI;
    }
    Arguments target = call.arguments();
    client.session.checkRetain(Watches.bytes(target.count() - 1, target.span()));
    for (int i = 1; i < target.count(); i++) {
      engine
          .watches()
          .watch(client, call.keys(), target.array(), target.offset(i), target.length(i));
    }
    call.reply().ok();
  }

  private void unwatch(Call call) {
    Client client = engine.current();
    engine.watches().unwatch(client);
    client.watchedKeyChanged = false;
    call.reply().ok();
  }
}
