package dev.trimaran.cache.node.shell;

import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.cluster.ClusterNode;
import dev.trimaran.cache.cluster.ClusterView;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.cache.node.execution.StoreLock;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.persistence.Persistence;
import dev.trimaran.cache.node.persistence.SnapshotSource;
import dev.trimaran.cache.node.persistence.StoreSource;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A node that is not part of a cluster. Requests go directly to its engine. */
final class Standalone implements Role {

  private final ClusterNode.EngineParts parts;
  private final CacheEngine engine;
  private final StoreLock lock;
  private long version;

  Standalone(StoreConfig config, Journal journal, EngineFactory factory, StoreLock lock) {
    this.lock = lock;
    parts = factory.create(config, () -> ++version, journal);
    engine = parts.engine();
  }

  @Override
  public ClusterNode.EngineParts parts() {
    return parts;
  }

  @Override
  public SnapshotSource snapshotSource() {
    return new StoreSource(parts.store(), engine.libraries(), () -> version, engine::changes, lock);
  }

  @Override
  public @Nullable ClusterView view() {
    return null;
  }

  @Override
  public void listen() {}

  @Override
  public void start(@Nullable Disk disk) throws IOException {
    if (disk != null && disk.exists(ClusterIdFile.NAME)) {
      throw new IOException(
          disk.place()
              + " belongs to a cache cluster: start it with --cache-shards. To run"
              + " standalone, copy one of its snapshots to dump.rdb in an empty directory");
    }
  }

  @Override
  public void replay(Persistence from, Runnable check, Runnable yieldToLoop) throws IOException {
    EngineReplayer replayer = new EngineReplayer(engine, check);
    from.start(replayer);
    replayer.end();
  }

  @Override
  public void loaded(@Nullable Persistence active) {}

  @Override
  public Client open(Connection connection, Outbox outbox) {
    return engine.open(outbox);
  }

  @Override
  public boolean request(Client client, Arguments request, Reply reply, long nowMs) {
    engine.request(client, request, reply, nowMs);
    return !client.isBlocked();
  }

  @Override
  public boolean owesReplies(Client client) {
    return false;
  }

  @Override
  public void close(Client client) {
    engine.close(client);
  }

  @Override
  public void changed() {}

  @Override
  public long logChanged(Persistence log) {
    return log.durable();
  }

  @Override
  public Optional<RingStatus> status() {
    return Optional.empty();
  }

  @Override
  public CompletableFuture<Void> leave() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void stop() {}
}
