package dev.trimaran.cli.cluster;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.operations.local.LocalCluster;
import dev.trimaran.operations.model.ProgressListener;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran down}. */
@Command(
    name = "down",
    description = "Stops the nodes of a local cluster and keeps their data.",
    footer = {"", "Examples:", "  trimaran down", "  trimaran down --timeout 10 --force"})
public final class DownCommand extends ConsoleCommand {

  @Mixin private final DirectoryOption directory = new DirectoryOption();

  @Option(
      names = "--timeout",
      converter = Converters.Wait.class,
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "Time to wait for a graceful shutdown, in seconds (default: 30).")
  Duration timeout = Duration.ofSeconds(30);

  @Option(names = "--force", description = "Kill nodes that are still running after the timeout.")
  boolean force;

  @Override
  public void run() throws IOException, InterruptedException {
    List<String> stopped =
        new LocalCluster(directory.path, ProgressListener.NONE).down(timeout, force);
    String line =
        stopped.isEmpty()
            ? "nothing was running in " + directory.path
            : "stopped " + String.join(", ", stopped);
    output().result(Map.of("stopped", stopped), line);
  }
}
