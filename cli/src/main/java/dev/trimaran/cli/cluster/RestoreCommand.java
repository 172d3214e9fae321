package dev.trimaran.cli.cluster;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.cli.transport.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream restore}. */
@Command(
    name = "restore",
    description = {
      "Creates a local cluster from a backup of the event store.",
      "Instead of a backup, you can specify the directory of an embedded event store that is not in"
          + " use. After the restore, start the cluster with trimaran up. To restore a server that"
          + " is not part of a local cluster, use trimaran server --restore-events BACKUP."
    },
    footer = {"", "Example:", "  trimaran stream restore ./backup --dir ./restored"},
    mixinStandardHelpOptions = true)
public final class RestoreCommand implements Callable<Integer> {

  private final Console console;

  @Mixin private final DirectoryOption directory = new DirectoryOption();
  @Mixin private final OutputOptions output = new OutputOptions();

  @Parameters(
      paramLabel = "BACKUP",
      description =
          "Directory written by trimaran stream backup, or the directory of an embedded event"
              + " store.")
  Path backup = Path.of("");

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of nodes, from 1 to 9 (default: 3).")
  int nodes = 3;

  @Option(
      names = "--port-base",
      paramLabel = "P",
      defaultValue = "2379",
      description =
          "Port on which node 1 serves the key-value store. All other ports are derived from it"
              + " (default: 2379).")
  int portBase = Layout.DEFAULT_PORT_BASE;

  public RestoreCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    ClusterDirectory cluster = directory.open();
    if (!cluster.isRestoreUnfinished()) {
      requireEmpty(cluster.path());
    }
    Layout layout =
        new Layout(
            nodes, "127.0.0.1", portBase, Layout.cachePort(portBase), Layout.eventsPort(portBase));
    Path source = backup.toAbsolutePath().normalize();
    cluster.beginRestore(source);
    PortCheck.requireFree(layout, layout.members());
    cluster.clearUnfinishedRestore();
    Output printer = output.on(console);
    Spawner spawner = new Spawner(cluster, layout, List.of("--restore-events", source.toString()));
    printer.progress("restoring " + nodes + (nodes == 1 ? " node" : " nodes") + " ...");
    ClusterRestore restore = new ClusterRestore(cluster, spawner::startTask);
    if (Files.isDirectory(source.resolve("events"))) {
      for (Layout.Member member : layout.members()) {
        // Restore one node at a time, because each process locks the source store.
        restore.run(List.of(member));
      }
    } else {
      restore.run(layout.members());
    }
    cluster.write(layout, new Transport.Plaintext());
    cluster.endRestore();
    String start = "trimaran up " + cluster.dirOption();
    printer.result(
        Map.of("directory", cluster.path().toString(), "nodes", nodes, "start", start),
        "restored " + nodes + (nodes == 1 ? " node" : " nodes") + "; start with: " + start);
    return ExitCode.OK.number();
  }

  private static void requireEmpty(Path path) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    try (var files = Files.list(path)) {
      if (files.findAny().isPresent()) {
        throw new CliError(
            ExitCode.NOT_FOUND,
            "NOT_EMPTY",
            path + " is not empty; a backup can only be restored into a new cluster",
            "choose another --dir");
      }
    }
  }
}
