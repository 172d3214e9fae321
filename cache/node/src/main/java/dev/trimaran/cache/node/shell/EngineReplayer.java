package dev.trimaran.cache.node.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.replication.BackupManifest;
import dev.trimaran.cache.cluster.replication.StoredRecords;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.node.persistence.Replayer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays requests from a snapshot or the append-only log on a cache engine. Each request runs with
 * the engine's clock set to the time of its original execution.
 */
final class EngineReplayer implements Replayer {

  private static final Logger LOG = LoggerFactory.getLogger(EngineReplayer.class);

  /** Only errors are read, so longer replies are not kept. */
  private static final int MAX_REPLY_BYTES = 256 << 10;

  private final CacheEngine engine;
  private final Client client;
  private final Reply discardedReply;
  private final Runnable check;

  /** Describes the data if a cluster node wrote it. */
  private @Nullable BackupManifest backup;

  /**
   * Creates a replayer.
   *
   * @param check called before each request; it can throw to abort the replay
   */
  EngineReplayer(CacheEngine engine, Runnable check) {
    this.check = check;
    LocalOutbox outbox = new LocalOutbox();
    this.engine = engine;
    this.client = outbox.openClient(engine);
    this.discardedReply = new Reply(MAX_REPLY_BYTES);
  }

  @Override
  public void replay(long timeMs, int database, Arguments request) {
    WireReader record = StoredRecords.of(request);
    if (record != null) { // This record comes from a file that a cluster node wrote.
      backup = BackupManifest.after(backup, record, timeMs);
      StoredRecords.entry(record, (each, entryDatabase) -> replay(timeMs, entryDatabase, each));
      return;
    }
    if (database >= engine.databases().count()) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "the stored data uses database %d; start the cache with more databases",
              database));
    }
    check.run();
    client.session().database(database);
    discardedReply.clear();
    engine.request(client, request, discardedReply, timeMs);
    if (discardedReply.length() > 0 && discardedReply.array()[0] == '-') {
      throw new IllegalStateException(
          "cannot replay a stored request: %s (%s)"
              .formatted(
                  request.text(0),
                  new String(discardedReply.array(), 1, discardedReply.length() - 1, UTF_8)
                      .strip()));
    }
  }

  void end() {
    engine.close(client);
    if (backup != null && !backup.missing().isEmpty()) {
      LOG.warn(
          "the backup is incomplete: the keys of shards {} are missing; to restore all keys,"
              + " put a snapshot of every cluster node into an empty directory, as dump-1.rdb,"
              + " dump-2.rdb and so on",
          Notices.ranges(backup.missing()));
    }
  }
}
