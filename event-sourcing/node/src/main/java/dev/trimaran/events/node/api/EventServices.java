package dev.trimaran.events.node.api;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.model.CallThreads;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.ReadBarrier;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Holds the dependencies that the gRPC services share, and creates the services.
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
  void awaitLatest() {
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

  /** Returns the persistent subscriptions service. */
  public BindableService persistentSubscriptions(PersistentGroups groups) {
    return new GroupsService(this, groups);
  }

  /**
   * Returns the gRPC service definitions for this package's services and for {@code extraServices}.
   * Each service is wrapped in an interceptor that copies the request headers into the call's gRPC
   * context.
   *
   * @param extraServices additional services to include. The {@code ServerFeatures} service
   *     advertises their methods to clients, along with the methods of this package's services
   */
  public List<ServerServiceDefinition> definitions(List<BindableService> extraServices) {
    return definitions(extraServices, Map::of);
  }

  /**
   * Same as {@link #definitions(List)}, but adds statistics to the monitoring service.
   *
   * @param statistics supplies name-value pairs, which the {@code Monitoring.Stats} call returns in
   *     addition to the event store's own statistics
   */
  public List<ServerServiceDefinition> definitions(
      List<BindableService> extraServices, Supplier<Map<String, String>> statistics) {
    List<BindableService> all = new ArrayList<>();

    all.add(new RecordsService(this));
    all.add(new GossipService(this));
    all.add(new MonitoringService(this, statistics));
    all.addAll(extraServices);
    List<ServerServiceDefinition> definitions = new ArrayList<>();
    definitions.add(new StreamsService(this).definition());
    all.forEach(service -> definitions.add(service.bindService()));
    definitions.add(new FeaturesService(config.version(), definitions).bindService());
    // Add this service after FeaturesService has been created, so that it is not advertised to
    // clients. User-defined projections are unsupported.
    definitions.add(new ProjectionsService().bindService());
    return definitions.stream()
        .map(definition -> ServerInterceptors.intercept(definition, new CallHeaders()))
        .toList();
  }
}
