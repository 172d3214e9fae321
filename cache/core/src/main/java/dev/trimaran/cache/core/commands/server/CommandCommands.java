package dev.trimaran.cache.core.commands.server;

import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.scan.Pattern;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.Categories;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.View;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The {@code COMMAND} command and its subcommands. */
final class CommandCommands {

  private final CommandTable table;

  private CommandCommands(CommandTable table) {
    this.table = table;
  }

  static void register(CommandTable table, ServerContext server) {
    CommandCommands commands = new CommandCommands(server.table());
    table.add(
        ServerCommands.spec("command", -1, "2.8.13", LOADING, STALE)
            .docs("Describes all commands.", "")
            .with(
                sub("count", 2)
                    .docs("Counts the commands.", "")
                    .build(call -> call.reply().integer(table.all().size())))
            .with(
                sub("info", -2)
                    .docs("Describes commands.", "[command-name [command-name ...]]")
                    .build(commands::info))
            .with(
                sub("docs", -2)
                    .docs(
                        "Returns the documentation of commands.",
                        "[command-name [command-name ...]]")
                    .build(commands::docs))
            .with(
                sub("list", -2)
                    .docs(
                        "Returns the names of commands.",
                        "[FILTERBY MODULE module-name|ACLCAT category|PATTERN pattern]")
                    .build(commands::list))
            .with(
                sub("getkeys", -4)
                    .docs("Returns the keys of a request.", "command [arg ...]")
                    .build(call -> commands.keys(call, false)))
            .with(
                sub("getkeysandflags", -4)
                    .docs(
                        "Returns the keys of a request and their access flags.",
                        "command [arg ...]")
                    .build(call -> commands.keys(call, true)))
            .build(call -> {
              call.reply().array(table.all().size());
              table.all().forEach(spec -> CommandDocs.info(spec, call.reply()));
            }));
  }

  private static CommandSpec.Builder sub(String name, int arity) {
    return ServerCommands.spec("command|" + name, arity, "2.8.13", LOADING, STALE);
  }

  /** Returns the command or {@code container|subcommand} with the given name, or null. */
  private @Nullable CommandSpec findByName(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    byte[] first = lower.split("\\|", 2)[0].getBytes(StandardCharsets.UTF_8);
    CommandSpec spec = table.find(first, 0, first.length);
    if (spec == null || spec.name().equals(lower)) {
      return spec;
    }
    return spec.subcommands().stream()
        .filter(each -> each.name().equals(lower))
        .findFirst()
        .orElse(null);
  }

  private void info(Call call) {
    if (call.count() == 2) {
      call.reply().array(table.all().size());
      table.all().forEach(spec -> CommandDocs.info(spec, call.reply()));
      return;
    }
    call.reply().array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      CommandSpec spec = findByName(call.arguments().text(i));
      if (spec == null) {
        call.reply().nilArray();
      } else {
        CommandDocs.info(spec, call.reply());
      }
    }
  }

  private void docs(Call call) {
    List<CommandSpec> wanted = new ArrayList<>();
    if (call.count() == 2) {
      wanted.addAll(table.all());
    }
    for (int i = 2; i < call.count(); i++) {
      CommandSpec spec = findByName(call.arguments().text(i));
      if (spec != null) {
        wanted.add(spec);
      }
    }
    call.reply().map(wanted.size());
    wanted.forEach(spec -> CommandDocs.docs(spec, call.reply()));
  }

  private void list(Call call) {
    Predicate<CommandSpec> filter = _ -> true;
    if (call.count() != 2) {
      if (call.count() != 5 || !call.arguments().text(2).equalsIgnoreCase("filterby")) {
        throw CommandErrors.SYNTAX;
      }
      filter = filter(call.arguments().text(3), call.arguments().text(4));
    }
    List<String> names = new ArrayList<>();
    for (CommandSpec spec : table.all()) {
      if (filter.test(spec)) {
        names.add(spec.name());
      }
      spec.subcommands().stream().filter(filter).map(CommandSpec::name).forEach(names::add);
    }
    call.reply().set(names.size());
    names.forEach(call.reply()::bulk);
  }

  private static Predicate<CommandSpec> filter(String kind, String value) {
    return switch (kind.toLowerCase(Locale.ROOT)) {
      case "module" -> _ -> false;
      case "aclcat" -> spec -> Categories.of(spec).contains(value.toLowerCase(Locale.ROOT));
      case "pattern" -> {
        View pattern =
            new View().of(value.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
        yield spec ->
            Pattern.matches(pattern, new View().of(spec.name().getBytes(StandardCharsets.UTF_8)));
      }
      default -> throw CommandErrors.SYNTAX;
    };
  }

  private void keys(Call call, boolean flags) {
    byte[][] parts = new byte[call.count() - 2][];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = call.arguments().copy(i + 2);
    }
    Arguments request = Arguments.of(parts);
    CommandSpec spec = findByName(request.text(0));
    if (spec != null && !spec.subcommands().isEmpty() && request.count() > 1) {
      spec = findByName(request.text(0) + "|" + request.text(1));
    }
    if (spec == null) {
      throw new CommandException("ERR Invalid command specified");
    }
    if (!spec.hasKeys()) {
      throw new CommandException("ERR The command has no key arguments");
    }
    if (!spec.acceptsCount(request.count())) {
      throw new CommandException("ERR Invalid number of arguments specified for command");
    }
    List<KeyArgument> keys = KeyPositions.of(spec, request);
    if (keys.isEmpty() && !spec.is(Flag.NO_MANDATORY_KEYS)) {
      throw new CommandException("ERR Invalid arguments specified for command");
    }
    Reply reply = call.reply();
    reply.array(keys.size());
    for (KeyArgument key : keys) {
      if (flags) {
        reply.array(2);
        reply.bulk(request.copy(key.index()));
        List<String> use = key.use().flags();
        reply.set(use.size());
        use.forEach(reply::simple);
      } else {
        reply.bulk(request.copy(key.index()));
      }
    }
  }
}
