package dev.trimaran.cli.cluster;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --dir} option, which selects a local cluster. */
final class DirectoryOption {

  @Option(
      names = "--dir",
      paramLabel = "D",
      description = "Directory of the local cluster (default: ./.trimaran).")
  Path path = LocalCluster.DEFAULT_DIRECTORY;

  ClusterDirectory open() {
    return new ClusterDirectory(path);
  }
}
