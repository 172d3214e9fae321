package dev.trimaran.cache.core.commands.server;

import static dev.trimaran.cache.core.commands.spec.Flag.ADMIN;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.View;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The {@code CONFIG} command and its subcommands. */
final class ConfigCommands {

  private static final CommandException NO_FILE =
      new CommandException("ERR The server is running without a config file");

  private static final int MAX_VALUE_BYTES = 64 << 10;

  /** {@code INFO} repeats the list of percentiles for each command. */
  private static final int MAX_PERCENTILES_BYTES = 512;

  private final ServerContext server;

  private ConfigCommands(ServerContext server) {
    this.server = server;
  }

  static void register(CommandTable table, ServerContext server) {
    ConfigCommands commands = new ConfigCommands(server);
    table.add(
        CommandSpec.named("config")
            .arity(-2)
            .group(Group.SERVER, "2.0.0")
            .docs("Reads and changes parameters.", "")
            .with(
                spec("get", -3)
                    .docs("Returns parameters.", "parameter [parameter ...]")
                    .build(commands::get))
            .with(
                spec("set", -4)
                    .docs("Changes parameters.", "parameter value [parameter value ...]")
                    .build(commands::set))
            .with(
                spec("resetstat", 2).docs("Resets the statistics.", "").build(commands::resetStat))
            .with(
                spec("rewrite", 2)
                    .docs("Saves the changed parameters so that they survive a restart.", "")
                    .build(commands::rewrite))
            .container());
  }

  private static CommandSpec.Builder spec(String name, int arity) {
    return CommandSpec.named("config|" + name)
        .arity(arity)
        .flags(ADMIN, NOSCRIPT, LOADING, STALE)
        .group(Group.SERVER, "2.0.0");
  }

  private void get(Call call) {
    Map<String, String> found = new TreeMap<>();
    for (int i = 2; i < call.count(); i++) {
      String wanted = call.arguments().text(i).toLowerCase(Locale.ROOT);
      if (server.settings().contains(wanted)) {
        found.put(wanted, server.settings().text(wanted));
        continue;
      }
      View pattern = new View().of(wanted.getBytes(StandardCharsets.UTF_8));
      for (String name : server.settings().names()) {
        View text = new View().of(name.getBytes(StandardCharsets.UTF_8));
        if (Pattern.matches(pattern, text)) {
          found.put(name, server.settings().text(name));
        }
      }
    }
    Reply reply = call.reply();
    reply.map(found.size());
    found.forEach((name, value) -> {
      reply.bulk(name);
      reply.bulk(value);
    });
  }

  private void set(Call call) {
    if (call.count() % 2 != 0) {
      throw CommandErrors.SYNTAX;
    }
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 2; i < call.count(); i += 2) {
      checkLength(call.arguments().shortText(i), call.arguments().length(i + 1));
      if (values.put(call.arguments().text(i), call.arguments().text(i + 1)) != null) {
        throw new CommandException(
            "ERR CONFIG SET failed (possibly related to argument '%s') - duplicate parameter"
                .formatted(call.arguments().text(i)));
      }
    }
    server.settings().change(values);
    call.reply().ok();
  }

  private static void checkLength(String name, int bytes) {
    int max =
        name.equalsIgnoreCase("latency-tracking-info-percentiles")
            ? MAX_PERCENTILES_BYTES
            : MAX_VALUE_BYTES;
    if (bytes > max) {
      throw new CommandException(
          "ERR CONFIG SET failed (possibly related to argument '"
              + name
              + "') - the value must have at most "
              + max
              + " bytes");
    }
  }

  private void resetStat(Call call) {
    server.counters().reset();
    server.databases().resetCounters();
    server.sessions().resetCounters();
    server.process().resetCounters();
    for (CommandSpec spec : server.table().all()) {
      spec.stats().reset();
      spec.subcommands().forEach(sub -> sub.stats().reset());
    }
    call.reply().ok();
  }

  private void rewrite(Call call) {
    if (!server.process().hasDirectory()) {
      throw NO_FILE;
    }
    server.process().writeText(Parameters.FILE, server.settings().changes());
    call.reply().ok();
  }
}
