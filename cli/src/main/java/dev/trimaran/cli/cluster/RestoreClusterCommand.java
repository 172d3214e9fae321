package dev.trimaran.cli.cluster;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.restore.LocalRestore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran restore}. */
@Command(
    name = "restore",
    description = {
      "Creates a local cluster from a backup or from an etcd snapshot.",
      "The restored cluster has one node. Start it with trimaran up --nodes 3, which adds the other"
          + " nodes. To restore a server that is not part of a local cluster, use trimaran server"
          + " --restore BACKUP."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran restore ./backup --dir ./restored --port-base 12379",
      "  trimaran restore etcd-snapshot.db --bump-revision 0"
    })
public final class RestoreClusterCommand extends ConsoleCommand {

  private static final int SUGGESTED_NODES = 3;

  @Mixin private final RestoreTarget target = new RestoreTarget();

  @Parameters(
      index = "0",
      paramLabel = "BACKUP",
      description = "Directory written by trimaran backup, or a snapshot file of etcd or Trimaran.")
  Path backup = Path.of("");

  @Parameters(
      index = "1..*",
      paramLabel = "SERVER_FLAG",
      description =
          "Flags to pass to the restoring node, such as --events-master-key-file. Put them after"
              + " --. They are saved for trimaran up. See trimaran server --help.")
  List<String> serverFlags = List.of();

  @Option(
      names = "--bump-revision",
      paramLabel = "N",
      description =
          "Raise the key-value store's revision by this amount and discard its history. 0 keeps"
              + " both. By default, the revision is raised to the current time in microseconds.")
  @Nullable Long revisionBump;

  @Option(
      names = "--restore-keys",
      paramLabel = "FILE",
      description = "Also restore the encryption keys that trimaran backup --keys-to exported.")
  @Nullable Path keys;

  @Option(
      names = "--restore-without-auth",
      description =
          "Discard the key-value store's users and roles and turn its authentication off. Every"
              + " client then has full access to its keys.")
  boolean withoutAuth;

  @Override
  public void run() throws IOException, InterruptedException {
    ServerFlags.requireFlags(serverFlags, "name one backup, and put server flags after --");
    List<String> flags = new ArrayList<>();
    if (revisionBump != null) {
      flags.add("--bump-revision=" + revisionBump);
    }
    if (keys != null) {
      flags.add("--restore-keys=" + keys);
    }
    if (withoutAuth) {
      flags.add("--restore-without-auth");
    }
    LocalRestore restore = target.open(backup, output());
    restore.everything(flags, serverFlags);
    target.report(output(), 1, "n1", " --nodes " + SUGGESTED_NODES);
  }
}
