package dev.trimaran.cache.node.shell;

import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.node.persistence.DamagedFiles;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what a starting cluster node does with damaged files. With a replication factor of 1, no
 * node could replace the files, so the damage must stop the start. The same holds for a shard that
 * has not received its second replica yet. The node's own setting may be outdated, so the node
 * waits for the ownership table before it moves any file.
 */
final class DamageCheck {

  private static final Logger LOG = LoggerFactory.getLogger(DamageCheck.class);

  /** For how many failure timeouts the node waits for the table. */
  private static final int WAIT_TIMEOUTS = 120;

  private final Peers peers;
  private final NodeFacts self;
  private final CompletableFuture<Void> decided = new CompletableFuture<>();
  private @Nullable DamagedFiles files;
  private @Nullable String damage;
  private long foundMs;

  DamageCheck(Peers peers, NodeFacts self) {
    this.peers = peers;
    this.self = self;
  }

  void use(@Nullable Disk disk) {
    files = disk == null ? null : new DamagedFiles(disk);
  }

  /** Reads the files, and returns a future that completes when {@link #resolve} may be called. */
  CompletableFuture<Void> verify(Runnable onProgress) throws IOException {
    damage = files == null ? null : files.verify(onProgress);
    foundMs = peers.now();
    if (damage == null) {
      decided.complete(null);
    } else {
      LOG.info("{}; asking the cluster whether other nodes have replicas", damage);
    }
    return decided;
  }

  void tick() {
    if (damage != null
        && (hasCurrentTable()
            || peers.now() - foundMs >= WAIT_TIMEOUTS * peers.rules().timeoutMs())) {
      decided.complete(null);
    }
  }

  /** A voter replays old versions of the table until it has joined. */
  private boolean hasCurrentTable() {
    return self.voter() ? peers.hasJoined() : peers.table().id() != 0;
  }

  private boolean mayBeReplaced() {
    return peers.table().shape().copies() > 1
        && peers.table().rows().stream()
            .allMatch(row -> row.wasEverReplicated() || !row.primary().node().equals(self.name()));
  }

  /**
   * Moves damaged files aside if they can be replaced. Returns the files that are aside, or null.
   */
  @Nullable DamagedFiles resolve() throws IOException {
    if (files == null) {
      return null;
    }
    if (damage != null && !hasCurrentTable()) {
      throw new IOException(
          damage
              + ". This node cannot repair itself without a majority of the voters, and has changed"
              + " no file; start the other nodes, and then this node");
    }
    if (damage != null && mayBeReplaced()) {
      files.moveAside(damage);
    }
    damage = null;
    return files.exist() ? files : null;
  }
}
