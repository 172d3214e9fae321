package dev.trimaran.cache.core.commands.server;

import static dev.trimaran.cache.core.commands.spec.Flag.ADMIN;
import static dev.trimaran.cache.core.commands.spec.Flag.ALLOW_BUSY;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.NO_MULTI;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.RedisVersion;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * The commands that act on whole databases, return the server time, or shut down the server. Also
 * contains stubs for the commands of Redis replication, which the cache does not support.
 */
public final class ServerCommands {

  private static final CommandException BAD_FIRST_INDEX =
      new CommandException("ERR invalid first DB index");
  private static final CommandException BAD_SECOND_INDEX =
      new CommandException("ERR invalid second DB index");
  private static final Word ASYNC = Word.of("ASYNC");
  private static final Word SYNC = Word.of("SYNC");
  private static final Word NO = Word.of("NO");
  private static final Word ONE = Word.of("ONE");
  private static final CommandException NO_DISK =
      new CommandException("ERR this cache has no directory to save to");
  private static final CommandException NO_SHUTDOWN =
      new CommandException("ERR No shutdown in progress.");
  private static final CommandException BAD_PORT = new CommandException("ERR Invalid master port");
  private static final CommandException NO_REPLICAS =
      new CommandException("ERR replication from a Redis master is not supported by this server");

  private final ServerContext server;

  private ServerCommands(ServerContext server) {
    this.server = server;
  }

  public static void register(CommandTable table, ServerContext server) {
    ServerCommands commands = new ServerCommands(server);
    commands.databaseCommands(table);
    commands.replication(table);
    commands.process(table);
    table.add(modules());
    ConfigCommands.register(table, server);
    DebugCommand.register(table, server);
    Export.register(table, server.scripts().libraries());
    InfoCommand.register(table, server);
    CommandCommands.register(table, server);
  }

  static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).group(Group.SERVER, since);
  }

  /** Graphical clients list the modules when they connect, to find out which types exist. */
  private static CommandSpec modules() {
    return spec("module", -2, "4.0.0")
        .docs("Describes modules.", "")
        .with(
            spec("module|list", 2, "4.0.0", ADMIN, NOSCRIPT)
                .docs("Returns an empty list, because the cache cannot load modules.", "")
                .build(call -> call.reply().array(0)))
        .container();
  }

  private void databaseCommands(CommandTable table) {
    table.add(
        spec("dbsize", 1, "1.0.0", READONLY, FAST)
            .docs("Counts the keys of the database.", "")
            .build(call -> call.reply().integer(call.keys().size())));
    table.add(
        spec("flushall", -1, "1.0.0", WRITE)
            .docs("Removes all keys of all databases.", "[ASYNC|SYNC]")
            .build(call -> {
              checkMode(call);
              for (int i = 0; i < call.databases().count(); i++) {
                flush(call, call.databases().database(i));
              }
              call.effects().flushed();
              call.reply().ok();
            }));
    table.add(
        spec("flushdb", -1, "1.0.0", WRITE)
            .docs("Removes all keys of the database.", "[ASYNC|SYNC]")
            .build(call -> {
              checkMode(call);
              flush(call, call.keys());
              call.effects().flushed();
              call.reply().ok();
            }));
    table.add(
        spec("swapdb", 3, "4.0.0", WRITE, FAST)
            .docs("Swaps two databases.", "index1 index2")
            .build(this::swap));
    table.add(
        spec("time", 1, "2.6.0", LOADING, STALE, FAST)
            .docs("Returns the server time as Unix seconds and microseconds.", "")
            .build(call -> {
              long micros = server.process().micros(call.now());
              call.reply().array(2);
              call.reply().bulkInteger(micros / 1_000_000);
              call.reply().bulkInteger(micros % 1_000_000);
            }));
  }

  private static void checkMode(Call call) {
    if (call.count() > 2
        || (call.count() == 2 && !call.arguments().is(1, ASYNC) && !call.arguments().is(1, SYNC))) {
      throw CommandErrors.SYNTAX;
    }
  }

  private static void replicaOf(Call call) {
    if (!call.arguments().is(1, NO) || !call.arguments().is(2, ONE)) {
      long port = call.integer(2, BAD_PORT);
      throw port < 0 || port > 65_535 ? BAD_PORT : NO_REPLICAS;
    }
    call.reply().ok();
  }

  private static void flush(Call call, Keyspace keys) {
    call.dirty(Math.max(1, keys.size()));
    call.effects().beforeFlush(keys, keys);
    keys.clear();
  }

  private void swap(Call call) {
    int first = number(call, 1, BAD_FIRST_INDEX);
    int second = number(call, 2, BAD_SECOND_INDEX);
    Keyspace one = call.database(first);
    Keyspace other = call.database(second);
    if (one != other) {
      call.effects().beforeFlush(one, other);
      call.effects().beforeFlush(other, one);
      call.databases().swap(first, second);
    }
    call.dirty(1);
    call.reply().ok();
  }

  private static int number(Call call, int index, CommandException error) {
    long number = call.integer(index, error);
    if (number < Integer.MIN_VALUE || number > Integer.MAX_VALUE) {
      throw error;
    }
    return (int) number;
  }

  private void replication(CommandTable table) {
    table.add(
        spec("role", 1, "2.8.12", NOSCRIPT, LOADING, STALE, FAST)
            .docs("Returns the server's role in replication.", "")
            .build(call -> {
              Reply reply = call.reply();
              reply.array(3);
              reply.bulk("master");
              reply.integer(0);
              reply.array(0);
            }));
    for (String name : new String[] {"replicaof", "slaveof"}) {
      table.add(
          spec(name, 3, "5.0.0", ADMIN, NOSCRIPT, STALE)
              .docs(
                  "Redis replication is not supported, so the only accepted arguments are NO ONE.",
                  "host port")
              .build(ServerCommands::replicaOf));
    }
    table.add(
        CommandSpec.named("wait")
            .arity(3)
            .flags(NOSCRIPT)
            .group(Group.GENERIC, "3.0.0")
            .docs(
                "Returns the number of replicas that have this client's writes. Always 0 outside a"
                    + " cluster.",
                "numreplicas timeout")
            .build(call -> {
              call.integer(1);
              if (call.integer(
                      2, new CommandException("ERR timeout is not an integer or out of range"))
                  < 0) {
                throw new CommandException("ERR timeout is negative");
              }
              call.reply().integer(0);
            }));
  }

  private void process(CommandTable table) {
    table.add(
        spec("shutdown", -1, "1.0.0", ADMIN, NOSCRIPT, LOADING, STALE, NO_MULTI, ALLOW_BUSY)
            .docs("Shuts down the server.", "[NOSAVE|SAVE] [NOW] [FORCE] [ABORT]")
            .build(this::shutdown));
    table.add(
        spec("lolwut", -1, "5.0.0", READONLY, FAST)
            .docs("Shows a drawing of a trimaran and the Redis version.", "[VERSION version]")
            .build(call ->
                call.reply()
                    .verbatim(
                        "   |\\      |\\      |\\\n"
                            + " __|_\\_____|_\\_____|_\\__\n"
                            + " \\______________________/\n\n"
                            + "Trimaran, compatible with Redis ver. "
                            + RedisVersion.TEXT
                            + "\n")));
    for (String name : new String[] {"save", "bgsave", "bgrewriteaof", "lastsave"}) {
      if (!table.has(name)) {
        table.add(
            spec(name, -1, "1.0.0", ADMIN, NOSCRIPT)
                .docs("Not available, because this cache has no data directory.", "")
                .build(call -> {
                  throw NO_DISK;
                }));
      }
    }
  }

  private void shutdown(Call call) {
    if (Shutdown.isAbort(call.arguments())) {
      if (!server.process().abortShutdown()) {
        throw NO_SHUTDOWN;
      }
      call.reply().ok();
      return;
    }
    String error = server.process().shutdown(Shutdown.of(call.arguments()));
    if (!error.isEmpty()) {
      throw new CommandException(error);
    }
  }
}
