package dev.trimaran.cache.core.commands.server;

import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Implements the {@code INFO} command. This class selects the sections to include in the reply. */
final class InfoCommand {

  private static final List<String> DEFAULT_SECTIONS =
      List.of(
          "server",
          "clients",
          "memory",
          "persistence",
          "stats",
          "replication",
          "cpu",
          "modules",
          "errorstats",
          "cluster",
          "keyspace",
          "trimaran",
          "ring");
  private static final List<String> ALL_SECTIONS =
      List.of(
          "server",
          "clients",
          "memory",
          "persistence",
          "stats",
          "replication",
          "cpu",
          "modules",
          "commandstats",
          "errorstats",
          "latencystats",
          "cluster",
          "keyspace",
          "trimaran",
          "ring",
          "hotkeys");

  private InfoCommand() {}

  static void register(CommandTable table, ServerContext server) {
    InfoSections sections = new InfoSections(server);
    InfoCounts counts = new InfoCounts(server);
    table.add(
        ServerCommands.spec("info", -1, "1.0.0", LOADING, STALE)
            .docs("Returns information and statistics about the server.", "[section [section ...]]")
            .build(call -> {
              InfoText text = new InfoText(server.process());
              for (String section : selected(call)) {
                if (!sections.write(section, text, call)) {
                  counts.write(section, text);
                }
              }
              call.reply().verbatim(text.toString());
            }));
  }

  private static List<String> selected(Call call) {
    if (call.count() == 1) {
      return DEFAULT_SECTIONS;
    }
    Set<String> selected = new HashSet<>();
    for (int i = 1; i < call.count(); i++) {
      String name = call.arguments().text(i).toLowerCase(Locale.ROOT);
      switch (name) {
        case "all", "everything" -> selected.addAll(ALL_SECTIONS);
        case "default" -> selected.addAll(DEFAULT_SECTIONS);
        default -> selected.add(name);
      }
    }
    return ALL_SECTIONS.stream().filter(selected::contains).toList();
  }
}
