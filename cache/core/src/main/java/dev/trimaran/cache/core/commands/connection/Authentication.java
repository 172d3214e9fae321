package dev.trimaran.cache.core.commands.connection;

import static dev.trimaran.cache.core.commands.spec.Flag.ALLOW_BUSY;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.NO_AUTH;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.RedisVersion;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Identity;
import dev.trimaran.cache.core.protocol.session.Session;
import org.jspecify.annotations.Nullable;

/** Implements {@code AUTH} and {@code HELLO}. */
final class Authentication {

  private static final Word AUTH = Word.of("AUTH");
  private static final Word SETNAME = Word.of("SETNAME");
  private static final CommandException NO_PASSWORD =
      new CommandException(
          "ERR AUTH <password> called without any password configured for the default user. Are"
              + " you sure your configuration is correct?");
  private static final CommandException WRONG_PASSWORD =
      new CommandException("WRONGPASS invalid username-password pair or user is disabled.");
  private static final CommandException UNSUPPORTED_PROTOCOL =
      new CommandException("NOPROTO unsupported protocol version");
  private static final CommandException INVALID_VERSION =
      new CommandException("ERR Protocol version is not an integer or out of range");
  private static final CommandException NOT_AUTHENTICATED =
      new CommandException(
          "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
              + " <proto> AUTH <user> <pass> option can be used to authenticate the client and"
              + " select the RESP protocol version at the same time");

  private final Clients clients;

  private Authentication(Clients clients) {
    this.clients = clients;
  }

  static void register(CommandTable table, Clients clients) {
    Authentication commands = new Authentication(clients);
    table.add(
        ConnectionCommands.spec(
                "auth", -2, "1.0.0", NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
            .docs("Authenticates the connection.", "[username] password")
            .build(commands::auth));
    table.add(
        ConnectionCommands.spec(
                "hello", -1, "6.0.0", NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
            .docs(
                "Selects the protocol version and describes the server.",
                "[protover [AUTH username password] [SETNAME clientname]]")
            .build(commands::hello));
  }

  private void auth(Call call) {
    if (call.count() > 3) {
      throw CommandErrors.SYNTAX;
    }
    if (call.count() == 2 && clients.allowsAnonymous()) {
      throw NO_PASSWORD;
    }
    String user = call.count() == 3 ? call.arguments().text(1) : "default";
    accept(call.session(), identify(call, user, call.count() - 1));
    call.reply().ok();
  }

  private Identity identify(Call call, String user, int password) {
    Identity identity = clients.authenticate(user, call.arguments().copy(password), call.session());
    if (identity == null) {
      throw WRONG_PASSWORD;
    }
    return identity;
  }

  private static void accept(Session session, Identity identity) {
    session.identity(identity);
    session.authenticated(true);
  }

  private void hello(Call call) {
    long version = call.reply().resp3() ? 3 : 2;
    @Nullable Identity identity = null;
    @Nullable String name = null;
    if (call.count() > 1) {
      version = call.integer(1, INVALID_VERSION);
      if (version != 2 && version != 3) {
        throw UNSUPPORTED_PROTOCOL;
      }
    }
    for (int i = 2; i < call.count(); i++) {
      if (call.arguments().is(i, AUTH) && i + 2 < call.count()) {
        identity = identify(call, call.arguments().text(i + 1), i + 2);
        i += 2;
      } else if (call.arguments().is(i, SETNAME) && i + 1 < call.count()) {
        call.session().checkName(call.arguments().length(i + 1));
        name = ClientCommands.validateName(call.arguments().text(i + 1));
        i++;
      } else {
        throw new CommandException(
            "ERR Syntax error in HELLO option '" + call.arguments().text(i) + "'");
      }
    }
    if (identity != null) {
      accept(call.session(), identity);
    }
    if (!call.session().authenticated()) {
      throw NOT_AUTHENTICATED;
    }
    if (name != null) {
      call.session().name(name);
    }
    call.reply().resp3(version == 3);
    writeHello(call, version);
  }

  private static void writeHello(Call call, long version) {
    Reply reply = call.reply();
    reply.map(7);
    reply.bulk("server");
    reply.bulk("redis");
    reply.bulk("version");
    reply.bulk(RedisVersion.TEXT);
    reply.bulk("proto");
    reply.integer(version);
    reply.bulk("id");
    reply.integer(call.session().id());
    reply.bulk("mode");
    reply.bulk(call.session().port() == Session.Port.CLUSTER ? "cluster" : "standalone");
    reply.bulk("role");
    reply.bulk("master");
    reply.bulk("modules");
    reply.array(0);
  }
}
