package dev.trimaran.events.node.api;

import dev.trimaran.events.node.api.call.CallHeaders;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.group.GroupsService;
import dev.trimaran.events.node.api.read.ProjectionsService;
import dev.trimaran.events.node.api.records.RecordsService;
import dev.trimaran.events.node.group.PersistentGroups;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Creates the gRPC services of one node. */
public record KurrentApi(EventServices services) {

  /** Returns the persistent subscriptions service. */
  public BindableService persistentSubscriptions(PersistentGroups groups) {
    return new GroupsService(services, groups);
  }

  /**
   * Returns the gRPC service definitions for KurrentDB's services and for {@code extraServices}.
   * Each service is wrapped in an interceptor that copies the request headers into the call's gRPC
   * context.
   *
   * @param extraServices additional services to include. The {@code ServerFeatures} service
   *     advertises their methods to clients, along with the methods of KurrentDB's services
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

    all.add(new RecordsService(services));
    all.add(new GossipService(services));
    all.add(new MonitoringService(services, statistics));
    all.addAll(extraServices);
    List<ServerServiceDefinition> definitions = new ArrayList<>();
    definitions.add(new StreamsService(services).definition());
    all.forEach(service -> definitions.add(service.bindService()));
    definitions.add(new FeaturesService(services.config().version(), definitions).bindService());
    // Add this service after FeaturesService has been created, so that it is not advertised to
    // clients. User-defined projections are unsupported.
    definitions.add(new ProjectionsService().bindService());
    return definitions.stream()
        .map(definition -> ServerInterceptors.intercept(definition, new CallHeaders()))
        .toList();
  }
}
