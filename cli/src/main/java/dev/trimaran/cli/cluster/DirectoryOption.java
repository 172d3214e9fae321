package dev.trimaran.cli.cluster;

import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --dir} option, which selects a local cluster. */
final class DirectoryOption {

  @Option(
      names = "--dir",
      paramLabel = "D",
      description = "Directory of the local cluster (default: ./.trimaran).")
  Path path = ClusterDirectory.DEFAULT_PATH;

  WritableDirectory open() {
    return new WritableDirectory(path);
  }
}
