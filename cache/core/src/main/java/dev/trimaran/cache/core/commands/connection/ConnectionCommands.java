package dev.trimaran.cache.core.commands.connection;

import static dev.trimaran.cache.core.commands.spec.Flag.ALLOW_BUSY;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.NO_AUTH;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.session.ReplyMode;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.protocol.session.Sessions;
import java.util.List;

/** {@code PING}, {@code ECHO}, {@code SELECT}, {@code QUIT}, {@code RESET} and related commands. */
public final class ConnectionCommands {

  private static final CommandException NO_CLUSTER =
      new CommandException("ERR This instance has cluster support disabled");

  private final Clients clients;

  private ConnectionCommands(Clients clients) {
    this.clients = clients;
  }

  /**
   * Registers the connection commands.
   *
   * @param clientSubcommands the {@code CLIENT} subcommands that other packages implement
   */
  public static void register(
      CommandTable table, Clients clients, Sessions sessions, List<CommandSpec> clientSubcommands) {
    ConnectionCommands commands = new ConnectionCommands(clients);
    commands.registerBasics(table);
    commands.registerStateCommands(table);
    Authentication.register(table, clients);
    ClientCommands.register(table, clients, sessions, clientSubcommands);
  }

  static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).group(Group.CONNECTION, since);
  }

  private void registerBasics(CommandTable table) {
    table.add(
        spec("ping", -1, "1.0.0", FAST)
            .docs("Returns PONG, or the given message.", "[message]")
            .build(this::ping));
    table.add(
        spec("echo", 2, "1.0.0", LOADING, STALE, FAST)
            .docs("Returns the given message.", "message")
            .build(call -> echoArgument(call, 1)));
    table.add(
        spec("quit", -1, "1.0.0", NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
            .docs("Closes the connection.", "")
            .build(call -> {
              call.reply().ok();
              call.session().close();
            }));
  }

  private void registerStateCommands(CommandTable table) {
    table.add(
        spec("select", 2, "1.0.0", LOADING, STALE, FAST)
            .docs("Selects a database.", "index")
            .build(this::select));
    table.add(
        spec("reset", 1, "6.2.0", NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
            .docs("Resets the connection to its initial state.", "")
            .build(this::reset));
    for (String name : new String[] {"readonly", "readwrite"}) {
      table.add(
          CommandSpec.named(name)
              .arity(1)
              .flags(LOADING, STALE, FAST)
              .group(Group.CLUSTER, "3.0.0")
              .docs("Enables or disables reads at a replica. Only on the cluster port.", "")
              .build(ConnectionCommands::clusterNoOp));
    }
    table.add(
        CommandSpec.named("asking")
            .arity(1)
            .flags(FAST)
            .group(Group.CLUSTER, "3.0.0")
            .docs("Has no effect. Accepted only on the cluster port.", "")
            .build(ConnectionCommands::clusterNoOp));
  }

  private static void echoArgument(Call call, int index) {
    call.reply()
        .bulk(
            call.arguments().array(),
            call.arguments().offset(index),
            call.arguments().length(index));
  }

  private void ping(Call call) {
    if (call.count() > 2) {
      throw new CommandException("ERR wrong number of arguments for 'ping' command");
    }
    if (SubscribedMode.isActive(call.session(), call.reply())) {
      call.reply().array(2);
      call.reply().bulk("pong");
      if (call.count() == 2) {
        echoArgument(call, 1);
      } else {
        call.reply().bulk("");
      }
    } else if (call.count() == 1) {
      call.reply().simple("PONG");
    } else {
      echoArgument(call, 1);
    }
  }

  private void select(Call call) {
    call.session().database(call.database(call.intArgument(1)).number());
    call.reply().ok();
  }

  private void reset(Call call) {
    Session session = call.session();
    clients.reset(session);
    session.database(0);
    session.name("");
    session.noEvict(false);
    session.noTouch(false);
    session.consistency(null);
    session.replyMode(ReplyMode.ON);
    session.identity(clients.defaultUser());
    session.authenticated(clients.allowsAnonymous());
    call.reply().resp3(false);
    call.reply().simple("RESET");
  }

  private static void clusterNoOp(Call call) {
    if (call.session().port() != Session.Port.CLUSTER) {
      throw NO_CLUSTER;
    }
    call.reply().ok();
  }
}
