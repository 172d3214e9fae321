package dev.trimaran.server.identity;

import dev.trimaran.raft.node.model.MemberList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a running server's {@link ClusterFile} up to date, and gives its content to nodes that want
 * to join. This class is thread-safe.
 */
public final class IdentityKeeper implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  /**
   * Matches the questions that may be logged. The filter is needed because any process can send
   * text to the peer port.
   */
  private static final Pattern ADDRESS = Pattern.compile("[\\w.:%\\[\\]-]{1,300}");

  private final ClusterFile file;
  private final AtomicReference<NodeIdentity> identity;
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("cluster-file").factory());
  private volatile String lastUnknownAddress = "";

  /** Creates a keeper for a locked data directory. Nothing is written until {@link #save}. */
  public IdentityKeeper(Path dataDirectory, NodeIdentity initial) {
    this.file = new ClusterFile(dataDirectory);
    this.identity = new AtomicReference<>(initial);
  }

  /** Returns the identity with the newest list, which may not have been written yet. */
  public NodeIdentity identity() {
    return identity.get();
  }

  /** Adopts a list if it is newer, and writes it in the background. Does not block. */
  public void update(MemberList list) {
    identity.updateAndGet(known ->
        list.version() > known.list().version() && list.member(known.self()).isPresent()
            ? known.withList(list)
            : known);
    try {
      writer.execute(this::trySave);
    } catch (RejectedExecutionException e) {
      // The server is stopping, and Raft will deliver the list again after the next start.
    }
  }

  /** Writes the newest identity, and blocks until it is durable. */
  public synchronized void save() throws IOException {
    file.write(identity.get());
  }

  /**
   * Like {@link #save}, but only logs a failure. A full disk must not stop a node whose stored
   * identity merely has an older list.
   */
  public void trySave() {
    try {
      save();
    } catch (IOException e) {
      LOG.warn(
          "cannot write {}; trying again at the next change of members: {}", file, e.toString());
    }
  }

  /** Rewrites a copy that is damaged, missing or outdated, and returns whether one was damaged. */
  public synchronized boolean repair() throws IOException {
    boolean wasDamaged = file.isDamaged();
    save();
    return wasDamaged;
  }

  /** Records that this node has been removed, so that later starts need no peer to find out. */
  public synchronized void markRemoved() {
    try {
      file.setRemoved(true);
    } catch (IOException e) {
      LOG.warn("cannot record the removal of this node next to {}: {}", file, e.toString());
    }
  }

  /** Answers the inquiry of a node with the given peer address. Does not block. */
  public ByteBuffer answer(String address) {
    NodeIdentity current = identity.get();
    boolean isListed =
        current.list().active().stream().anyMatch(member -> member.addresses().contains(address));
    if (!isListed && !address.equals(lastUnknownAddress) && ADDRESS.matcher(address).matches()) {
      lastUnknownAddress = address;
      LOG.info(
          "a node with the peer address {} is starting, but is not in the member list", address);
    }
    return ClusterFile.encode(current);
  }

  /** Waits for the pending writes. */
  @Override
  public void close() {
    writer.close();
  }
}
