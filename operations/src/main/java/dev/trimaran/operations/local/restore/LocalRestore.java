package dev.trimaran.operations.local.restore;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.operations.format.CacheShape;
import dev.trimaran.operations.format.ClusterBackup;
import dev.trimaran.operations.local.directory.SavedFlags;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.process.PortCheck;
import dev.trimaran.operations.local.process.Spawner;
import dev.trimaran.operations.local.security.LocalSecurity;
import dev.trimaran.operations.model.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates a local cluster from a backup. The cluster is left stopped. */
public final class LocalRestore {

  /** The prefix of the server's output lines that report what was not restored. */
  private static final String NOTE = "note: ";

  private static final Set<String> SHARDS_FLAGS = Set.of("--cache-shards", "--cache-vnodes");

  private final WritableDirectory cluster;
  private final Path backup;
  private final int portBase;
  private final ProgressListener progress;

  /** The certificates and passwords that the restored cluster gets, if it is to be secure. */
  private @Nullable LocalCredentials credentials;

  public LocalRestore(Path directory, Path backup, int portBase, ProgressListener progress) {
    this.cluster = new WritableDirectory(directory);
    this.backup = backup.toAbsolutePath().normalize();
    this.portBase = portBase;
    this.progress = progress;
  }

  /** Makes the restored cluster secure, with the files of the secure cluster in a directory. */
  public void copyCredentialsFrom(Path directory) {
    credentials =
        LocalCredentials.in(directory)
            .orElseThrow(() ->
                TrimaranException.wrongState(
                    "NO_CREDENTIALS",
                    "there is no secure cluster in " + directory,
                    "name the directory of the cluster that was backed up, or omit"
                        + " --credentials-from and start the restored cluster with trimaran up"
                        + " --secure"));
  }

  /** Restores the same event log on each of the nodes. */
  public void events(int nodes) throws IOException, InterruptedException {
    Layout layout = begin(nodes);
    Spawner spawner = new Spawner(cluster, layout, List.of("--restore-events", backup.toString()));
    String count = nodes + (nodes == 1 ? " node" : " nodes");
    progress.step("restoring " + count + " ...");
    ClusterRestore restore = new ClusterRestore(cluster, spawner::startTask);
    if (Files.isDirectory(backup.resolve("events"))) {
      for (Layout.Member member : layout.members()) {
        // Restore one node at a time, because each process locks the source store.
        restore.run(List.of(member));
      }
    } else {
      restore.run(layout.members());
    }
    printNotes(layout.member(1));
    finish(layout);
  }

  /**
   * Restores all systems on one node. The other nodes join it when the cluster is first started.
   *
   * @param restoreFlags the server flags that control the restore
   * @param serverFlags the server flags that are also saved for the starts of the cluster
   */
  public void everything(List<String> restoreFlags, List<String> serverFlags)
      throws IOException, InterruptedException {

    if (!Files.exists(backup)) {
      throw TrimaranException.wrongState(
          "NO_BACKUP",
          backup + " does not exist",
          "pass a directory written by trimaran backup, or an etcd snapshot");
    }
    ServerFlags saved = ServerFlags.parse(serverFlags);
    Layout layout = begin(1);
    List<String> flags = new ArrayList<>(List.of("--restore", backup.toString()));
    flags.addAll(restoreFlags);
    flags.addAll(serverFlags);
    CacheShape shape = recordedShape();
    if (shape != null) {
      // The server checks a cache cluster's addresses, although a restore does not listen on them.
      var ring = new Layout.Ring(shape.shards(), Layout.clusterPort(portBase), List.of());
      Layout.Member node = layout.with(ring).member(1);
      flags.add("--cache-cluster-listen=" + node.cluster());
      flags.add("--cache-bus-listen=" + node.bus());
      if (SHARDS_FLAGS.stream().noneMatch(saved::isSet)) {
        flags.add("--cache-shards=" + shape.shards());
      }
      saved =
          saved.without(SHARDS_FLAGS); // The first start finds the number in the data directory.
    }
    Layout.Member first = layout.member(1);
    progress.step("restoring " + backup + " ...");
    runAlone(new Spawner(cluster, layout, flags), first);
    new SavedFlags(saved, Map.of()).write(cluster);
    finish(layout);
  }

  private @Nullable CacheShape recordedShape() {
    try {
      return ClusterBackup.open(backup).manifest().contents().cacheShape().orElse(null);
    } catch (IOException e) {
      return null; // This is another kind of backup, or the server is going to report the damage.
    }
  }

  /** Runs the restoring server, and passes on its notes or its error. */
  private void runAlone(Spawner spawner, Layout.Member member)
      throws IOException, InterruptedException {
    Files.deleteIfExists(cluster.log(member)); // The log of an earlier attempt has other notes.
    Process process = spawner.startTask(member);
    try {
      process.waitFor();
    } finally {
      process.destroyForcibly();
    }
    List<String> lines = Files.readAllLines(cluster.log(member));
    if (process.exitValue() != 0) {
      throw TrimaranException.failed(
          "NOT_RESTORED",
          lines.isEmpty()
              ? "the restoring process exited without any output"
              : lines.getLast().replaceFirst("^trimaran( server)?: ", ""),
          "fix the cause, then restore again into " + cluster.path());
    }
    printNotes(member);
  }

  private void printNotes(Layout.Member member) throws IOException {
    Files.readAllLines(cluster.log(member)).stream()
        .filter(line -> line.startsWith(NOTE))
        .forEach(progress::note);
  }

  private Layout begin(int nodes) throws IOException {
    if (!cluster.isRestoreUnfinished()) {
      requireEmpty(cluster.path());
    }
    Layout layout =
        new Layout(
            nodes, "127.0.0.1", portBase, Layout.cachePort(portBase), Layout.eventsPort(portBase));
    cluster.beginRestore(backup);
    PortCheck.requireFree(layout, layout.members());
    cluster.clearUnfinishedRestore();
    return layout;
  }

  private void finish(Layout layout) throws IOException {
    if (credentials != null) {
      new LocalSecurity(cluster).copyFrom(credentials);
    }
    cluster.write(layout, Optional.empty(), credentials != null);
    cluster.endRestore();
  }

  private static void requireEmpty(Path path) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    try (var files = Files.list(path)) {
      if (files.findAny().isPresent()) {
        throw TrimaranException.wrongState(
            "NOT_EMPTY",
            path + " is not empty; a backup can only be restored into a new cluster",
            "choose another --dir");
      }
    }
  }
}
