package dev.trimaran.server.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes the data directory of a real etcd. A server cannot use etcd's files, and starting with
 * an empty store instead would look like a loss of all data.
 */
public final class EtcdDirectory {

  private EtcdDirectory() {}

  public static Path database(Path directory) {
    return directory.resolve("member/snap/db");
  }

  /**
   * Returns why a server must not start in the directory, or empty if it may. Earlier releases did
   * start there, so a directory that also has Trimaran's files remains usable.
   */
  public static Optional<String> objection(Path directory) {
    boolean hasEtcdFiles =
        Files.exists(database(directory)) || Files.isDirectory(directory.resolve("member/wal"));
    boolean hasOwnFiles =
        Stream.of("wal", "member/cluster", "group-0000000000000002", "group-0000000000000004")
            .anyMatch(name -> Files.exists(directory.resolve(name)));
    if (!hasEtcdFiles || hasOwnFiles) {
      return Optional.empty();
    }
    return Optional.of(
        ("%s is the data directory of etcd, which Trimaran cannot use in place. Nothing was"
                + " changed. To import its data, stop etcd and run: trimaran server --restore %s"
                + " --data-dir NEW_DIRECTORY, with this node's other flags (trimaran etcd accepts"
                + " --restore too). Then start with the new directory")
            .formatted(directory, database(directory)));
  }
}
