package dev.trimaran.cli.cluster;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.operations.format.ClusterBackup;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.restore.LocalRestore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
    footer = {"", "Example:", "  trimaran stream restore ./backup --dir ./restored"})
public final class RestoreCommand extends ConsoleCommand {

  @Mixin private final RestoreTarget target = new RestoreTarget();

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

  @Override
  public void run() throws IOException, InterruptedException {
    LocalRestore restore = target.open(backup, output());
    if (ClusterBackup.existsIn(backup)) {
      Layout.requireNodeCount(nodes);
      restore.everything(List.of(), List.of());
      target.report(output(), 1, "n1", " --nodes " + nodes);
    } else {
      restore.events(nodes);
      target.report(output(), nodes, nodes + (nodes == 1 ? " node" : " nodes"), "");
    }
  }
}
