package dev.trimaran.cli.cluster;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.layout.NodeProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran ps}. */
@Command(
    name = "ps",
    description = {
      "Lists the nodes of a local cluster and their addresses.",
      "A node is running, stopped or dead. Dead means that its process exited although it was not"
          + " stopped with trimaran down."
    },
    footer = {"", "Example:", "  trimaran ps"})
public final class PsCommand extends ConsoleCommand {

  @Mixin private final DirectoryOption directory = new DirectoryOption();

  @Override
  public void run() {
    WritableDirectory cluster = directory.open();
    List<Map<String, Object>> nodes = new ArrayList<>();
    Table table =
        new Table("NAME", "STATE", "PID", "UPTIME", "CLIENT", "PEER", "CACHE", "EVENTS", "LOG");
    for (Member member : cluster.requireLayout().members()) {
      NodeProcess process = cluster.process(member);
      String state = process.state().name().toLowerCase(Locale.ROOT);
      Optional<ProcessHandle> handle = process.running();
      Optional<Long> seconds = handle.flatMap(PsCommand::uptime).map(Duration::toSeconds);
      Map<String, Object> node = new LinkedHashMap<>();
      node.put("name", member.name());
      node.put("state", state);
      handle.ifPresent(h -> node.put("pid", h.pid()));
      seconds.ifPresent(s -> node.put("uptime_seconds", s));
      node.putAll(member.addresses());
      node.put("log", cluster.log(member).toString());
      nodes.add(node);
      table.row(
          member.name(),
          state,
          handle.map(h -> Long.toString(h.pid())).orElse("-"),
          seconds.map(s -> s + "s").orElse("-"),
          member.isAdded() ? "-" : member.client(),
          member.isAdded() ? "-" : member.peer(),
          member.cachePort() == 0 ? "-" : member.cache(),
          member.eventsPort() == 0 ? "-" : member.events(),
          cluster.log(member));
    }
    output().result(Map.of("nodes", nodes), table::print);
  }

  private static Optional<Duration> uptime(ProcessHandle handle) {
    return handle.info().startInstant().map(start -> Duration.between(start, Instant.now()));
  }
}
