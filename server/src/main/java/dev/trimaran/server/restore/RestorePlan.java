package dev.trimaran.server.restore;

import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.events.node.vault.KeyRestore;
import dev.trimaran.events.node.vault.MasterKeys;
import dev.trimaran.operations.format.CacheShape;
import dev.trimaran.operations.format.ClusterBackup;
import dev.trimaran.operations.format.KeyExport;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.backup.EtcdSnapshotReader;
import dev.trimaran.raft.kv.backup.LoadedSnapshot;
import dev.trimaran.raft.kv.backup.UnusableAuthException;
import dev.trimaran.raft.kv.bolt.MalformedFileException;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.server.config.RestoreOptions;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.host.EtcdDirectory;
import dev.trimaran.server.kv.KvServer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The verified input of a restore. Preparing a plan reads the whole backup and writes nothing, so
 * bad input is rejected before the data directory is touched.
 */
final class RestorePlan implements Closeable {

  private final ServerConfig config;
  private final RestoreOptions options;
  private final List<String> contents = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private @Nullable LoadedSnapshot store;
  private @Nullable RestoreSource events;
  private @Nullable KeyRestore keys;
  private @Nullable Path cache;
  private @Nullable CacheShape cacheShape;

  private RestorePlan(ServerConfig config, RestoreOptions options) {
    this.config = config;
    this.options = options;
  }

  /**
   * Verifies a backup, and loads the key-value store and the encryption keys into memory.
   *
   * @throws IOException if the backup cannot be restored on this node; the message has a remedy
   */
  static RestorePlan prepare(ServerConfig config, RestoreOptions options) throws IOException {
    RestorePlan plan = new RestorePlan(config, options);
    try {
      plan.loadKeys();
      plan.load(options.source());
      plan.noteUnusedFlags();
      return plan;
    } catch (IOException | RuntimeException e) {
      plan.close();
      throw e;
    }
  }

  private void load(Path source) throws IOException {
    if (Files.isRegularFile(source)) {
      loadStore(source);
    } else if (!Files.isDirectory(source)) {
      throw new IOException(
          source
              + (Files.exists(source) ? " is not a regular file" : " does not exist")
              + "; pass a directory written by trimaran backup, or an etcd snapshot");
    } else if (ClusterBackup.existsIn(source)) {
      loadCluster(ClusterBackup.open(source));
    } else if (Files.exists(EtcdDirectory.database(source))) {
      throw new IOException(
          "%s is the data directory of etcd; pass a snapshot, or stop etcd and pass %s"
              .formatted(source, EtcdDirectory.database(source)));
    } else {
      events = RestoreSource.open(source);
      requireRole(Role.EVENTS, "an event store");
      events.verify();
    }
  }

  private void loadCluster(ClusterBackup backup) throws IOException {
    RestoreProgress progress = new RestoreProgress("verifying the backup", backup.bytes());
    backup.verify(progress::update);
    if (backup.store().isPresent()) {
      loadStore(backup.store().get());
    }
    Backup log = backup.events();
    if (!log.isEmpty()) {
      requireRole(Role.EVENTS, "an event store");
      events = RestoreSource.of(log);
    }
    if (backup.cache().isPresent() && config.roles().contains(Role.CACHE)) {
      cache = backup.cache().get();
      notes.add(
          config.cache().directory().resolve(ServerRestore.CACHE_FILE)
              + " keeps the restored keys even if they are later deleted; remove this file once the"
              + " started node has completed a BGSAVE");
      contents.add("cache: " + backup.manifest().contents().cacheKeys().orElseThrow() + " keys");
      cacheShape = backup.manifest().contents().cacheShape().map(this::chooseShape).orElse(null);
    } else if (backup.cache().isPresent()) {
      notes.add("the backup's cache was not restored, because this node lacks the cache role");
    }
  }

  /** Explicit settings take precedence over the backup. Notes any difference. */
  private CacheShape chooseShape(CacheShape recorded) {
    var node = config.cache().ring().map(ServerConfig.Ring::node).orElse(null);
    if (node == null) {
      notes.add(
          ("the backup's cache had %s, but this node's cache is standalone; to run a cache cluster,"
                  + " start the node with --cache-shards %s")
              .formatted(recorded, recorded.shards()));
      return recorded;
    }
    int factor = node.isFactorGiven() ? node.shape().copies() : recorded.factor();
    CacheShape chosen = new CacheShape(node.shape().shards(), factor);
    if (!chosen.equals(recorded)) {
      notes.add(
          "the backup's cache had %s, but this node's settings give it %s"
              .formatted(recorded, chosen));
    }
    contents.add("cache: " + chosen);
    return chosen;
  }

  private void noteUnusedFlags() {
    boolean hasStoreFlags = options.withoutAuth() || options.revisionBump().target() == 0;
    if (store == null && hasStoreFlags) {
      notes.add(
          "--bump-revision and --restore-without-auth have no effect, because the backup contains no"
              + " key-value store");
    }
  }

  private void requireRole(Role role, String system) throws IOException {
    if (!config.roles().contains(role)) {
      String name = role.name().toLowerCase(Locale.ROOT);
      throw new IOException(
          "the backup contains %s, but this node does not have the %s role; add %s to --roles"
              .formatted(system, name, name));
    }
  }

  private void loadKeys() throws IOException {
    Path file = options.keys().orElse(null);
    if (file == null) {
      return;
    }
    MasterKeys masters = config.events().masterKeys().orElse(null);
    if (masters == null || !config.roles().contains(Role.EVENTS)) {
      throw new IOException(
          "--restore-keys needs the events role and the original --events-master-key-file");
    }
    List<SubjectKey> exported = KeyExport.read(file);
    try {
      keys = new KeyRestore(exported, masters);
    } catch (IOException e) {
      throw new IOException(
          ("%s cannot be decrypted: %s; check that --events-master-key-file has the master key of"
                  + " the original cluster")
              .formatted(file, e.getMessage()),
          e);
    }
    contents.add("encryption keys: " + exported.size());
  }

  private void loadStore(Path file) throws IOException {
    LoadedSnapshot loaded = readSnapshot(file);
    if (!loaded.hasChecksum()) {
      notes.add(
          file
              + " has no checksum, so only its structure was verified. A copy of etcd's database"
              + " lacks the latest writes unless etcd was stopped cleanly");
    }
    if (loaded.hasCorruptAlarm()) {
      notes.add("etcd had raised its CORRUPT alarm, so other members may have had different data");
    }
    KvReader reader = loaded.machine().reader();
    String raised = options.revisionBump().amount() == 0 ? "" : ", raised to " + reader.revision();
    contents.add(
        "key-value store: %s keys and %s leases at revision %s%s"
            .formatted(reader.keyCount(), reader.leases().size(), loaded.revision(), raised));
    describeAuth(reader.auth());
    store = loaded;
  }

  private void describeAuth(AuthState auth) {
    if (options.withoutAuth()) {
      notes.add(
          "the key-value store's users and roles were not restored; every client has full access"
              + " until you enable authentication");
    } else if (auth.isUsed()) {
      contents.add(
          "key-value store: %s users and %s roles; authentication is %s"
              .formatted(
                  auth.users().size(), auth.roles().size(), auth.isEnabled() ? "on" : "off"));
    }
  }

  private LoadedSnapshot readSnapshot(Path file) throws IOException {
    requireRole(Role.KV, "a key-value store");
    KvLimits defaults = KvLimits.DEFAULT;
    KvLimits limits =
        new KvLimits(
            KvServer.quotaBytes(config), defaults.maxLeases(), defaults.compactedPerBatch());
    try (FileChannel channel = FileChannel.open(file)) {
      return EtcdSnapshotReader.load(
          channel, limits, options.revisionBump(), !options.withoutAuth());
    } catch (UnusableAuthException e) {
      throw new IOException(
          ("the users and roles in %s cannot be restored: %s; use another snapshot, or discard them"
                  + " with --restore-without-auth")
              .formatted(file, e.getMessage()),
          e);
    } catch (MalformedFileException e) {
      throw new IOException(
          "%s is not a valid etcd snapshot: %s; use an intact copy, or take a new snapshot"
              .formatted(file, e.getMessage()),
          e);
    } catch (EtcdSnapshotReader.QuotaExceededException e) {
      throw new IOException(
          ("%s is too large: %s; raise --quota-backend-bytes, and the heap with"
                  + " TRIMARAN_JAVA_OPTS=-Xmx..., on all nodes")
              .formatted(file, e.getMessage()),
          e);
    }
  }

  Optional<LoadedSnapshot> store() {
    return Optional.ofNullable(store);
  }

  Optional<RestoreSource> events() {
    return Optional.ofNullable(events);
  }

  Optional<KeyRestore> keys() {
    return Optional.ofNullable(keys);
  }

  Optional<Path> cache() {
    return Optional.ofNullable(cache);
  }

  Optional<CacheShape> cacheShape() {
    return Optional.ofNullable(cacheShape);
  }

  /** Returns a description of each system except the event store, whose size is not yet known. */
  List<String> contents() {
    return contents;
  }

  /** Returns the notes for the operator about the result. */
  List<String> notes() {
    return notes;
  }

  @Override
  public void close() throws IOException {
    if (events != null) {
      events.close();
    }
  }
}
