package dev.trimaran.events.node.api.call;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.model.CallThreads;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.ReadBarrier;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Holds the dependencies that the gRPC services share.
 *
 * @param writer applies KurrentDB's rules, so it includes a {@link
 *     dev.trimaran.events.node.write.MetadataOnlyWriter}
 * @param barrier waits until this node has applied all committed log entries
 * @param clock the source of event timestamps
 * @param randomness the source of ids for events that the node itself writes
 * @param callers the threads on which the gRPC server invokes the services
 */
public record EventServices(
    EventReader reader,
    LinkReader links,
    EventWriter writer,
    ReadBarrier barrier,
    ClusterView cluster,
    Clock clock,
    Randomness randomness,
    EventLimits limits,
    CallThreads callers,
    ApiConfig config,
    CallMemory memory) {

  /**
   * Blocks until this node has applied all committed log entries. The node must first obtain the
   * current commit index from the leader, so this method throws if no leader responds within the
   * write timeout.
   */
  public void awaitLatest() {
    try {
      barrier.reached().get(config.writeTimeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (TimeoutException e) {
      throw Failures.notLeader(null);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Failures.notReady("this node is stopping");
    }
  }
}
