package dev.trimaran.events.node.simulation;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventReader;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster for blocking callers. One caller at a time drives the simulation until its
 * result is available. Simulated time does not advance between calls.
 */
final class DrivenCluster {

  private final EventCluster cluster = EventCluster.started(1);

  /** Drives the simulation until the call completes. */
  synchronized <T> CompletableFuture<T> drive(Supplier<CompletableFuture<T>> call) {
    CompletableFuture<T> future = call.get();
    cluster.await(future::isDone);
    return future;
  }

  synchronized NodeId leader() {
    return cluster.leader().raft().view().self();
  }

  synchronized NodeId follower() {
    return cluster.follower();
  }

  EventNode node(NodeId id) {
    return cluster.node(id);
  }

  synchronized CommandResult write(EventCommand command) {
    return cluster.write(command);
  }

  /** Transfers leadership, and waits until both nodes have noticed. */
  synchronized void lead(NodeId next) {
    NodeId before = leader();
    drive(() -> node(before).raft().transferLeadership(next)).join();
    cluster.await(() -> next.equals(node(before).raft().view().leader()));
    drive(node(next).raft()::readIndex).join();
  }

  /** Reads from a node while no thread drives the simulation. */
  EventReader reader(EventNode node) {
    return new Reader(node.reader());
  }

  private final class Reader implements EventReader {

    @Override
    public MemoryPool callMemory() {
      return MemoryAccount.forRoles().pool(Purpose.EVENT_CALLS);
    }

    private final EventReader reader;

    Reader(EventReader reader) {
      this.reader = reader;
    }

    @Override
    public boolean isReady() {
      return reader.isReady();
    }

    @Override
    public long nextPosition() {
      return reader.nextPosition();
    }

    @Override
    public boolean awaitBeyond(long position, Duration timeout)
        throws IOException, InterruptedException {
      return reader.awaitBeyond(position, timeout);
    }

    @Override
    public EventId idAt(long position) throws IOException {
      synchronized (DrivenCluster.this) {
        return reader.idAt(position);
      }
    }

    @Override
    public StreamMetadata metadata(String stream) throws IOException {
      return reader.metadata(stream);
    }

    @Override
    public StreamState state(String stream) throws IOException {
      return reader.state(stream);
    }

    @Override
    public AllPage readAll(long from, Direction direction, int maxEvents, int maxBytes)
        throws IOException {
      synchronized (DrivenCluster.this) {
        return reader.readAll(from, direction, maxEvents, maxBytes);
      }
    }

    @Override
    public StreamPage readStream(
        String stream, long from, Direction direction, int maxEvents, int maxBytes)
        throws IOException {
      synchronized (DrivenCluster.this) {
        return reader.readStream(stream, from, direction, maxEvents, maxBytes);
      }
    }

    @Override
    public @Nullable RecordedEvent event(String stream, long revision) throws IOException {
      synchronized (DrivenCluster.this) {
        return reader.event(stream, revision);
      }
    }
  }
}
