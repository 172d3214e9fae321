package dev.trimaran.events.node.vault;

import dev.trimaran.raft.node.RaftNode;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges deleted encryption keys from this node's disk, where they still exist in old log entries
 * and snapshots. Taking a snapshot lets the node discard old log entries, but only in whole segment
 * files. A purge therefore fills the current segment with padding commands and then takes a
 * snapshot. Both steps are performed twice, because the node keeps its two most recent snapshots.
 *
 * <p>Each node purges its own disk independently. A node does not record that it has finished a
 * purge, so it repeats the purge after every restart.
 */
final class KeyPurge {

  private static final Logger LOG = LoggerFactory.getLogger(KeyPurge.class);

  private static final int RETAINED_SNAPSHOTS = 2;
  private static final int PADDING_BYTES = 32 << 10;
  private static final long RETRY_SECONDS = 1;

  private final Semaphore requests = new Semaphore(0);

  /** Requests a purge and returns immediately. This method is thread-safe. */
  void request() {
    requests.release();
  }

  /** Starts a thread that performs the requested purges until the node stops. */
  void run(RaftNode raft) {
    Thread worker = Thread.ofVirtual().name("erasure").start(() -> loop(raft));
    raft.stopped().whenComplete((result, failure) -> worker.interrupt());
  }

  private void loop(RaftNode raft) {
    try {
      while (!raft.stopped().isDone()) {
        requests.acquire();
        requests.drainPermits();
        while (!erase(raft)) {
          TimeUnit.SECONDS.sleep(RETRY_SECONDS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the node has stopped
    }
  }

  private static boolean erase(RaftNode raft) {
    byte[] padding = new KeyCommand.Padding(PADDING_BYTES).encode();
    try {
      for (int taken = 0; taken < RETAINED_SNAPSHOTS; taken++) {
        for (int filled = 0; filled < Vault.SEGMENT_BYTES; filled += PADDING_BYTES) {
          raft.propose(padding).join();
        }
        raft.takeSnapshot().join();
      }
      LOG.info("deleted encryption keys have been erased from this node's disk");
      return true;
    } catch (CompletionException e) {
      LOG.debug("cannot erase deleted encryption keys from the disk yet", e);
      return raft.stopped().isDone();
    }
  }
}
