package dev.trimaran.cli.cluster;

import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.restore.LocalRestore;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and the output that {@code restore} and {@code stream restore} share. */
final class RestoreTarget {

  @Mixin private final DirectoryOption directory = new DirectoryOption();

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

  LocalRestore open(Path backup, Output printer) {
    var restore = new LocalRestore(directory.path, backup, portBase, new ProgressLine(printer));
    if (credentials != null) {
      restore.copyCredentialsFrom(credentials);
    }
    return restore;
  }

  /** Prints the result, with the command that starts the restored cluster. */
  void report(Output printer, int nodes, String restored, String upFlags) {
    String start = "trimaran up " + directory.open().dirOption() + upFlags;
    printer.result(
        Map.of("directory", directory.path.toString(), "nodes", nodes, "start", start),
        "restored " + restored + "; start with: " + start);
  }
}
