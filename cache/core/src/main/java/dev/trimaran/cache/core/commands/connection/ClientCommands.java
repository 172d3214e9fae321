package dev.trimaran.cache.core.commands.connection;

import static dev.trimaran.cache.core.commands.spec.Flag.ADMIN;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.ReplyMode;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.protocol.session.Sessions;
import java.util.List;
import java.util.Locale;

/** {@code CLIENT} and its subcommands, except those for client tracking. */
final class ClientCommands {

  private static final Word ON = Word.of("ON");
  private static final Word OFF = Word.of("OFF");
  private static final Word SKIP = Word.of("SKIP");
  private static final Word WRITE = Word.of("WRITE");
  private static final Word LIBRARY = Word.of("LIB-NAME");
  private static final Word LIBRARY_VERSION = Word.of("LIB-VER");
  private static final Word ALL = Word.of("ALL");
  private static final Word TIMEOUT = Word.of("TIMEOUT");
  private static final Word ERROR = Word.of("ERROR");
  private static final CommandException BAD_NAME =
      new CommandException(
          "ERR Client names cannot contain spaces, newlines or special characters.");
  private static final CommandException BAD_TIMEOUT =
      new CommandException("ERR timeout is not an integer or out of range");

  private final Clients clients;
  private final Sessions sessions;

  private ClientCommands(Clients clients, Sessions sessions) {
    this.clients = clients;
    this.sessions = sessions;
  }

  static void register(
      CommandTable table, Clients clients, Sessions sessions, List<CommandSpec> extraSubcommands) {
    ClientCommands commands = new ClientCommands(clients, sessions);
    ClientFilters filters = new ClientFilters(sessions, clients);
    CommandSpec.Builder client =
        ConnectionCommands.spec("client", -2, "2.4.0").docs("Shows and changes connections.", "");
    commands.addInfoCommands(client);
    commands.addControlCommands(client);
    client.with(
        spec("list", -2, ADMIN)
            .docs(
                "Describes all connections.",
                "[TYPE NORMAL|MASTER|REPLICA|PUBSUB] [ID client-id [client-id ...]]")
            .build(filters::list));
    client.with(
        spec("kill", -3, ADMIN)
            .docs(
                "Closes connections.",
                "ip:port|[ID client-id] [TYPE NORMAL|MASTER|SLAVE|REPLICA|PUBSUB]"
                    + " [USER username] [ADDR ip:port] [LADDR ip:port] [SKIPME yes/no] [MAXAGE seconds]")
            .build(filters::kill));
    extraSubcommands.forEach(client::with);
    table.add(client.container());
  }

  private static CommandSpec.Builder spec(String name, int arity, Flag... flags) {
    return ConnectionCommands.spec("client|" + name, arity, "2.4.0", NOSCRIPT, LOADING, STALE)
        .flags(flags);
  }

  private void addInfoCommands(CommandSpec.Builder client) {
    client.with(
        spec("id", 2)
            .docs("Returns the ID of this connection.", "")
            .build(call -> call.reply().integer(call.session().id())));
    client.with(spec("info", 2).docs("Describes this connection.", "").build(this::info));
    client.with(
        spec("getname", 2).docs("Returns the name of this connection.", "").build(this::getName));
    client.with(
        spec("setname", 3)
            .docs("Sets the name of this connection.", "connection-name")
            .build(this::setName));
    client.with(
        spec("setinfo", 4)
            .docs(
                "Sets the name or version of the client library.",
                "LIB-NAME libname|LIB-VER libver")
            .build(ClientCommands::setInfo));
    client.with(
        spec("reply", 3)
            .docs("Controls whether the server sends replies on this connection.", "ON|OFF|SKIP")
            .build(this::reply));
    client.with(
        spec("no-evict", 3, ADMIN)
            .docs(
                "Protects this connection from being closed when clients use too much memory.",
                "ON|OFF")
            .build(call -> {
              call.session().noEvict(isOn(call));
              call.reply().ok();
            }));
    client.with(
        spec("no-touch", 3)
            .docs(
                "Controls whether this connection's commands update the LRU and LFU data of keys.",
                "ON|OFF")
            .build(call -> {
              call.session().noTouch(isOn(call));
              call.reply().ok();
            }));
  }

  private void addControlCommands(CommandSpec.Builder client) {
    client.with(
        spec("consistency", -2)
            .docs(
                "Sets or returns the consistency levels, which determine how many nodes must"
                    + " respond.",
                "[WRITE ONE|QUORUM|ALL] [READ ONE|QUORUM]")
            .build(this::consistency));
    client.with(
        spec("pause", -3, ADMIN)
            .docs(
                "Suspends all requests, or only writes, for the given number of milliseconds.",
                "timeout [WRITE|ALL]")
            .build(this::pause));
    client.with(
        spec("unpause", 2, ADMIN)
            .docs("Resumes the requests suspended by CLIENT PAUSE.", "")
            .build(call -> {
              clients.pause(0, false);
              call.reply().ok();
            }));
    client.with(
        spec("unblock", -3, ADMIN)
            .docs(
                "Unblocks a client that is waiting in a blocking command.",
                "client-id [TIMEOUT|ERROR]")
            .build(this::unblock));
  }

  private void info(Call call) {
    call.reply().verbatim(ClientLine.of(call.session(), call.now()) + "\n");
  }

  private void getName(Call call) {
    String name = call.session().name();
    if (name.isEmpty()) {
      call.reply().nil();
    } else {
      call.reply().bulk(name);
    }
  }

  private void setName(Call call) {
    call.session().checkName(call.arguments().length(2));
    call.session().name(validateName(call.arguments().text(2)));
    call.reply().ok();
  }

  private static void setInfo(Call call) {
    boolean name = call.arguments().is(2, LIBRARY);
    if (!name && !call.arguments().is(2, LIBRARY_VERSION)) {
      throw new CommandException("ERR Unrecognized option '" + call.arguments().text(2) + "'");
    }
    call.session().checkName(call.arguments().length(3));
    String value = call.arguments().text(3);
    if (!isPrintable(value)) {
      throw new CommandException(
          "ERR %s cannot contain spaces, newlines or special characters."
              .formatted(name ? "lib-name" : "lib-ver"));
    }
    if (name) {
      call.session().library(value);
    } else {
      call.session().libraryVersion(value);
    }
    call.reply().ok();
  }

  private static boolean isPrintable(String text) {
    return text.chars().allMatch(letter -> letter >= '!' && letter <= '~');
  }

  /**
   * Validates a client name. The name may contain only printable ASCII characters other than
   * spaces, because it appears in the output of {@code CLIENT LIST}. An empty name is valid and
   * clears the client's name.
   */
  static String validateName(String name) {
    if (!isPrintable(name)) {
      throw BAD_NAME;
    }
    return name;
  }

  private void reply(Call call) {
    Session session = call.session();
    if (call.arguments().is(2, ON)) {
      session.replyMode(ReplyMode.ON);
      call.reply().ok();
    } else if (call.arguments().is(2, OFF)) {
      session.replyMode(ReplyMode.OFF);
    } else if (call.arguments().is(2, SKIP)) {
      if (session.replyMode() != ReplyMode.OFF) {
        session.replyMode(ReplyMode.SKIP_NEXT);
      }
    } else {
      throw CommandErrors.SYNTAX;
    }
  }

  private static boolean isOn(Call call) {
    boolean on = call.arguments().is(2, ON);
    if (!on && !call.arguments().is(2, OFF)) {
      throw CommandErrors.SYNTAX;
    }
    return on;
  }

  private void consistency(Call call) {
    Consistency levels = call.session().consistency();
    levels = levels == null ? clients.defaultConsistency() : levels;
    if (call.count() == 2) {
      call.reply().map(2);
      call.reply().bulk("write");
      call.reply().bulk(levels.write().name());
      call.reply().bulk("read");
      call.reply().bulk(levels.read().name());
      return;
    }
    for (int i = 2; i < call.count(); i += 2) {
      String level = i + 1 < call.count() ? call.arguments().text(i + 1) : "";
      levels =
          switch ((call.arguments().text(i) + " " + level).toUpperCase(Locale.ROOT)) {
            case "WRITE ONE", "WRITE QUORUM", "WRITE ALL" ->
                new Consistency(level(level), levels.read());
            case "READ ONE", "READ QUORUM" -> new Consistency(levels.write(), level(level));
            default ->
                throw new CommandException(
                    "ERR invalid consistency level; use WRITE ONE|QUORUM|ALL or READ ONE|QUORUM");
          };
    }
    call.session().consistency(levels);
    call.reply().ok();
  }

  private static Consistency.Level level(String name) {
    return Consistency.Level.valueOf(name.toUpperCase(Locale.ROOT));
  }

  private void pause(Call call) {
    checkCount(call);
    boolean writes = call.count() == 4 && call.arguments().is(3, WRITE);
    if (call.count() == 4 && !writes && !call.arguments().is(3, ALL)) {
      throw new CommandException("ERR CLIENT PAUSE mode must be WRITE or ALL");
    }
    long timeout = call.integer(2, BAD_TIMEOUT);
    if (timeout < 0) {
      throw new CommandException("ERR timeout is negative");
    }
    clients.pause(call.now() + Math.min(timeout, Long.MAX_VALUE - call.now()), writes);
    call.reply().ok();
  }

  /** Rejects a request with more than one option. */
  private static void checkCount(Call call) {
    if (call.count() > 4) {
      throw new CommandException(
          "ERR unknown subcommand or wrong number of arguments for '%s'. Try CLIENT HELP."
              .formatted(call.arguments().text(1)));
    }
  }

  private void unblock(Call call) {
    boolean error = call.count() == 4 && call.arguments().is(3, ERROR);
    checkCount(call);
    if (call.count() == 4 && !error && !call.arguments().is(3, TIMEOUT)) {
      throw new CommandException("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    }
    Session session = sessions.byId(call.integer(2));
    call.reply().integer(session != null && clients.unblock(session, error) ? 1 : 0);
  }
}
