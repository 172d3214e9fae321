package dev.trimaran.events.node.api;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.model.CallThreads;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.ReadBarrier;
import dev.trimaran.events.node.write.MetadataOnlyWriter;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The dependencies of the services, and their list.
 *
 * @param clock that gives events their time
 * @param randomness for ids of events that the node itself writes
 * @param callers the threads that deliver calls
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
    ApiConfig config) {

  /** Writes a command of KurrentDB's protocol, where metadata alone makes a stream exist. */
  CompletableFuture<CommandResult> write(EventCommand command) {
    return new MetadataOnlyWriter(writer, reader).write(command);
  }

  /**
   * Blocks until this node has applied all that was committed; fails when no leader confirms it.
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

  /** The service of persistent subscriptions. */
  public BindableService persistentSubscriptions(PersistentGroups groups) {
    return new GroupsService(this, groups);
  }

  /**
   * All services of this package, and others. The headers of a call are in its context.
   *
   * @param others services whose methods {@code ServerFeatures} lists too
   */
  public List<ServerServiceDefinition> definitions(List<BindableService> others) {
    return definitions(others, Map::of);
  }

  /**
   * With further statistics.
   *
   * @param figures by name, which {@code Monitoring.Stats} returns besides the store's own
   */
  public List<ServerServiceDefinition> definitions(
      List<BindableService> others, Supplier<Map<String, String>> figures) {
    List<BindableService> all = new ArrayList<>();
    var appends = new MemoryBudget(config.heldBytes());
    all.add(new RecordsService(this, appends));
    all.add(new GossipService(this));
    all.add(new MonitoringService(this, figures));
    all.addAll(others);
    List<ServerServiceDefinition> definitions = new ArrayList<>();
    definitions.add(new StreamsService(this, appends).definition());
    all.forEach(service -> definitions.add(service.bindService()));
    definitions.add(new FeaturesService(config.version(), definitions).bindService());
    definitions.add(
        new ProjectionsService()
            .bindService()); // not among the features, because it runs no projections of clients
    return definitions.stream()
        .map(definition -> ServerInterceptors.intercept(definition, new CallHeaders()))
        .toList();
  }
}
