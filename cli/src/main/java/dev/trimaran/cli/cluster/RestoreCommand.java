package dev.trimaran.cli.cluster;

import dev.trimaran.admin.format.ClusterBackup;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.client.local.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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

  @Option(
      names = "--credentials-from",
      paramLabel = "D",
      description =
          "Directory of the secure local cluster that was backed up. The restored cluster is secure"
              + " too, and gets copies of that cluster's certificates and passwords.")
  @Nullable Path credentials;

  public RestoreCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    LocalRestore restore = new LocalRestore(directory.open(), backup, portBase, output.on(console));
    if (credentials != null) {
      restore.copyCredentialsFrom(credentials);
    }
    if (ClusterBackup.existsIn(backup)) {
      restore.everything(nodes, List.of(), List.of());
    } else {
      restore.events(nodes);
    }
    return ExitCode.OK.number();
  }
}
