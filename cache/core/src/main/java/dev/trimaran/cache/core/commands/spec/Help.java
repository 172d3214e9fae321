package dev.trimaran.cache.core.commands.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Generates the {@code HELP} subcommand of a container command from the summaries of its
 * subcommands.
 */
final class Help {

  private Help() {}

  /** Returns a {@code HELP} subcommand that describes the given subcommands. */
  static CommandSpec of(
      String container, Group group, String since, List<CommandSpec> subcommands) {
    List<String> lines = lines(container, subcommands);
    return CommandSpec.named(container + "|help")
        .arity(2)
        .flags(Flag.LOADING, Flag.STALE)
        .group(group, since)
        .docs("Describes the subcommands.", "")
        .build(call -> {
          call.reply().array(lines.size());
          lines.forEach(call.reply()::simple);
        });
  }

  private static List<String> lines(String container, List<CommandSpec> subcommands) {
    List<String> lines = new ArrayList<>();
    lines.add(
        container.toUpperCase(Locale.ROOT)
            + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
    for (CommandSpec each : subcommands) {
      String name = each.name().substring(each.name().indexOf('|') + 1);
      lines.add((name.toUpperCase(Locale.ROOT) + " " + each.syntax()).strip());
      lines.add("    " + each.summary());
    }
    lines.add("HELP");
    lines.add("    Print this help.");
    return lines;
  }
}
