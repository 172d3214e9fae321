package dev.trimaran.server.node;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.NodeId;
import java.util.concurrent.TimeUnit;

/** Loses and delays the frames of Raft as {@link LinkFaults} says, by the names of peers. */
record FaultyNetwork(Network network, LinkFaults faults, Function<NodeId, String> names)
    implements Network {

  @Override
  public void open(Receiver receiver) {
    network.open(receiver);
  }

  @Override
  public boolean send(NodeId to, ByteBuffer... parts) {
    long delayMs = faults.delayMs(names.apply(to));
    if (delayMs > 0) {
      CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(() -> network.send(to, parts));
    }
    return delayMs != 0 || network.send(to, parts);
  }

  @Override
  public void close() {
    network.close();
  }
}
