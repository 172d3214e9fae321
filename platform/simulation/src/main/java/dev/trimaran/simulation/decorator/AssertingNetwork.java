package dev.trimaran.simulation.decorator;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A network decorator that verifies that callers use the network correctly. Callers must open the
 * network exactly once before use, must not use it after closing it, and must not modify a frame
 * after sending it. Sent frames are checked for modification in {@link #check} and when the network
 * is closed.
 */
public final class AssertingNetwork implements Network {

  private static final int REMEMBERED = 256;

  private final Network network;
  private final ByteBuffer[] @Nullable [] sent = new ByteBuffer[REMEMBERED][];
  private final int[] hashes = new int[REMEMBERED];
  private int next;
  private boolean opened;
  private boolean closed;

  /** Wraps {@code network}. */
  public AssertingNetwork(Network network) {
    this.network = network;
  }

  @Override
  public synchronized void open(Receiver receiver) {
    Checks.that(!opened && !closed, "a network must be opened only once");
    opened = true;
    network.open(receiver);
  }

  @Override
  public synchronized boolean send(NodeId to, ByteBuffer... parts) {
    Checks.that(opened, "a network must be opened before the first send");
    Checks.that(!closed, "a closed network must not be used");
    remember(parts);
    return network.send(to, parts);
  }

  @Override
  public void updatePeers(Map<NodeId, List<String>> addresses, Set<NodeId> removed) {
    network.updatePeers(addresses, removed);
  }

  @Override
  public synchronized void close() {
    check();
    closed = true;
    network.close();
  }

  /** Checks that none of the last {@value #REMEMBERED} frames has changed since it was sent. */
  public synchronized void check() {
    for (int i = 0; i < REMEMBERED; i++) {
      check(i);
    }
  }

  private void remember(ByteBuffer... parts) {
    ByteBuffer[] views = new ByteBuffer[parts.length];
    for (int i = 0; i < parts.length; i++) {
      views[i] = parts[i].duplicate();
    }
    int slot = next++ % REMEMBERED;
    check(slot);
    sent[slot] = views;
    hashes[slot] = hash(views);
  }

  private void check(int slot) {
    ByteBuffer[] views = sent[slot];
    Checks.that(
        views == null || hash(views) == hashes[slot], "a frame must not change after it was sent");
  }

  private static int hash(ByteBuffer... views) {
    int result = 1;
    for (ByteBuffer view : views) {
      result = 31 * result + view.hashCode();
    }
    return result;
  }
}
