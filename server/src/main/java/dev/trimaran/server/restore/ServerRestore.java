package dev.trimaran.server.restore;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.server.config.MemberSpec;
import dev.trimaran.server.config.RestoreOptions;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.DataDirectory;
import dev.trimaran.server.host.HostedGroups;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.identity.ClusterFile;
import dev.trimaran.server.identity.NodeIdentity;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * Implements {@code --restore}: creates the data directory of a new cluster from a backup.
 *
 * <ol>
 *   <li>The new cluster has one member, which the others then join. If several nodes started with
 *       the same configuration instead, those without the backup could outvote this node.
 *   <li>The cluster ID is random, so that surviving nodes of the old cluster cannot mix in.
 *   <li>The process exits after the restore. A flag that also started the server could be left in a
 *       unit file, and would silently restore an old backup after a disk is replaced.
 *   <li>A marker keeps servers off the directory until every file is durable; see {@link
 *       DataDirectory}.
 * </ol>
 */
public final class ServerRestore {

  /** The name under which the cache imports a file at its first start. */
  static final String CACHE_FILE = "dump.rdb";

  /** The names of the files with a cache's keys, or with the ID of its cluster. */
  private static final String CACHE_DATA = "cache-.*|dump.*\\.rdb|cluster\\.id";

  private ServerRestore() {}

  /**
   * Restores a backup.
   *
   * @return the lines to print for the operator
   * @throws IOException if the restore failed; the message suggests a remedy
   */
  public static List<String> run(ServerConfig config, RestoreOptions options) throws IOException {
    Path directory = config.member().dataDir().toAbsolutePath().normalize();
    check(config, options, directory);
    try (RestorePlan plan = RestorePlan.prepare(config, options)) {
      if (plan.cache().isPresent()) {
        requireEmptyCache(config, directory, plan.cache().get());
      }
      DataDirectory.beginRestore(directory);
      List<String> contents = new ArrayList<>(plan.contents());
      if (config.runsRaftGroup()) {
        writeGroups(config, plan, contents);
      }
      if (plan.cache().isPresent()) {
        Path cache = config.cache().directory();
        DurableFiles.createDirectories(cache);
        DurableFiles.replace(cache.resolve(CACHE_FILE), out -> Files.copy(plan.cache().get(), out));
      }
      if (plan.cacheShape().isPresent()) {
        plan.cacheShape().get().writeTo(directory);
      }
      DataDirectory.endRestore(directory);
      return summary(config, contents, plan.notes());
    }
  }

  private static void check(ServerConfig config, RestoreOptions options, Path directory)
      throws IOException {
    if (!config.cluster().join().isEmpty()
        || config.cluster().start() == ServerConfig.Start.REJOIN) {
      throw new IOException(
          "a restored node founds a new cluster, so it cannot join or rejoin one. Restore one node"
              + " without these settings, and let the other nodes join it without --restore");
    }
    try {
      DataDirectory.requireRestorable(directory);
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException(
          e.getMessage() + ". If the restore has already been done, start without --restore", e);
    }
    for (Path input :
        Stream.concat(Stream.of(options.source()), options.keys().stream()).toList()) {
      // Repeating an interrupted restore deletes everything in the data directory.
      if (Files.exists(directory)
          && Files.exists(input)
          && input.toRealPath().startsWith(directory.toRealPath())) {
        throw new IOException(input + " is inside the data directory; move it elsewhere first");
      }
    }
  }

  /**
   * Checks a cache directory outside the data directory. The cache would ignore the backup if it
   * had files of its own. The files of an interrupted restore of the same backup are accepted.
   */
  private static void requireEmptyCache(ServerConfig config, Path dataDirectory, Path backup)
      throws IOException {
    Path cache = config.cache().directory().toAbsolutePath().normalize();
    if (cache.startsWith(dataDirectory) || !Files.isDirectory(cache)) {
      return;
    }
    List<Path> files;
    try (Stream<Path> all = Files.list(cache)) {
      files = all.filter(file -> String.valueOf(file.getFileName()).matches(CACHE_DATA)).toList();
    }
    for (Path file : files) {
      if (!file.endsWith(CACHE_FILE) || Files.mismatch(file, backup) >= 0) {
        throw new IOException(
            "the cache's directory " + cache + " already has data; choose another --cache-dir");
      }
    }
  }

  private static void writeGroups(ServerConfig config, RestorePlan plan, List<String> contents)
      throws IOException {
    long clusterId = new SecureRandom().nextLong() | 1;
    new ClusterFile(config.member().dataDir()).write(NodeIdentity.alone(config, clusterId));
    try (RaftHost host = RaftHost.openForRestore(config)) {
      if (plan.store().isPresent()) {
        RaftGroups.importState(host.world(), host.nodeConfig(), plan.store().get().machine())
            .join();
      }
      if (plan.keys().isPresent()) {
        plan.keys().get().writeTo(host.world(), host.nodeConfig(HostedGroups.SUBJECT_KEYS)).join();
      }
      if (plan.events().isPresent()) {
        long position = EventRestore.load(host, config, plan.events().get());
        contents.add("event store: all events up to position " + position);
        if (plan.keys().isEmpty()) {
          plan.events().get().missingKeys(config).ifPresent(plan.notes()::add);
        }
      }
    } catch (CompletionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    }
  }

  private static List<String> summary(
      ServerConfig config, List<String> contents, List<String> notes) {
    String name = config.member().name();
    List<String> lines = new ArrayList<>();
    lines.add(
        "restored: %s is the only member of a new cluster, in %s"
            .formatted(name, config.member().dataDir()));
    contents.forEach(line -> lines.add("  " + line));
    notes.forEach(note -> lines.add("note: " + note));
    lines.add("next: start the server without --restore");
    for (MemberSpec other : config.cluster().members()) {
      if (!other.name().equals(name)) {
        lines.add(
            "next: do not restore %s; run 'trimaran member add %s %s', and start it with an empty directory"
                .formatted(other.name(), other.name(), other.peers().getFirst()));
      }
    }
    return lines;
  }
}
