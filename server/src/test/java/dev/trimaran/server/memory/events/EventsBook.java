package dev.trimaran.server.memory.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.features.ServerFeaturesGrpc;
import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.monitoring.MonitoringGrpc;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.projections.ProjectionsGrpc;
import dev.trimaran.events.client.records.StreamsServiceGrpc;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.client.subjects.SubjectsGrpc;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The event store's gRPC services. The stream {@code links} points to the events of {@code large}.
 */
public final class EventsBook implements RecipeBook {

  static final int LARGE_EVENTS = 10;
  static final int LARGEST_BYTES = 3_000_000;
  private static final int EVENT_BYTES = 800_000;
  static final int LARGE_BYTES = (LARGE_EVENTS - 1) * EVENT_BYTES + LARGEST_BYTES;

  private static final List<ServiceDescriptor> SERVICES =
      List.of(
          StreamsGrpc.getServiceDescriptor(),
          StreamsServiceGrpc.getServiceDescriptor(),
          PersistentSubscriptionsGrpc.getServiceDescriptor(),
          EventLogGrpc.getServiceDescriptor(),
          BackupGrpc.getServiceDescriptor(),
          SubjectsGrpc.getServiceDescriptor(),
          UsersGrpc.getServiceDescriptor(),
          OperationsGrpc.getServiceDescriptor(),
          MonitoringGrpc.getServiceDescriptor(),
          GossipGrpc.getServiceDescriptor(),
          ServerFeaturesGrpc.getServiceDescriptor(),
          ProjectionsGrpc.getServiceDescriptor());

  private final Wire wire;

  public EventsBook(Target target) {
    wire = new Wire(target);
  }

  @Override
  public Set<String> operations() {
    return SERVICES.stream()
        .flatMap(service -> service.getMethods().stream())
        .map(Wire::name)
        .collect(Collectors.toSet());
  }

  @Override
  public Map<String, String> bounded() {
    Map<String, String> reasons = new TreeMap<>();
    Map.<String, Collection<MethodDescriptor<?, ?>>>of(
            "returns an error, or the state of the five system projections",
            ProjectionsGrpc.getServiceDescriptor().getMethods(),
            "has a request and a response of fixed size",
            List.of(
                ServerFeaturesGrpc.getGetSupportedMethodsMethod(),
                EventLogGrpc.getAwaitEventsMethod(),
                OperationsGrpc.getShutdownMethod(),
                OperationsGrpc.getMergeIndexesMethod(),
                OperationsGrpc.getResignNodeMethod(),
                OperationsGrpc.getSetNodePriorityMethod(),
                OperationsGrpc.getStopScavengeMethod()),
            "writes one small event, and only one scavenge runs at a time",
            List.of(OperationsGrpc.getStartScavengeMethod()),
            "rewrites one account as Disable does, with a hash of fixed size",
            List.of(UsersGrpc.getChangePasswordMethod(), UsersGrpc.getResetPasswordMethod()),
            "lists the members",
            List.of(GossipGrpc.getReadMethod()),
            "sends a few numbers, and only when the client has read the previous numbers",
            List.of(MonitoringGrpc.getStatsMethod()),
            "keeps 1,000 reports with names of 100 characters",
            List.of(EventLogGrpc.getReportProjectionMethod()))
        .forEach(
            (reason, methods) -> methods.forEach(method -> reasons.put(Wire.name(method), reason)));
    return reasons;
  }

  @Override
  public List<Recipe> recipes() {
    return Stream.of(
            new AppendRecipes(wire).recipes(),
            new ReadRecipes(wire).recipes(),
            new GroupRecipes(wire).recipes(),
            deletions(),
            List.of(users()))
        .flatMap(List::stream)
        .toList();
  }

  private List<Recipe> deletions() {
    String any = "options { " + Wire.stream("%s") + " any {} }";
    return List.of(
        deletion(StreamsGrpc.getDeleteMethod(), any),
        deletion(StreamsGrpc.getTombstoneMethod(), any),
        deletion(EventLogGrpc.getDeleteStreamMethod(), "guard { stream: '%s' }"),
        deletion(EventLogGrpc.getTruncateStreamMethod(), "stream: '%s' before: 1"));
  }

  private Recipe deletion(MethodDescriptor<? extends Message, ?> method, String request) {
    return Recipe.of(
            method.getBareMethodName() + " with a long name",
            client -> {
              String stream = "deleted-" + method.getBareMethodName() + client + "n".repeat(30_000);
              AppendRecipes.append(wire, stream, "t", List.of(ByteString.EMPTY));
              wire.call(method, request.formatted(stream));
              assertThat(
                      wire.call(EventLogGrpc.getReadEventsMethod(), "stream: '" + stream + "'")
                          .getEventsList())
                  .isEmpty();
            },
            Wire.name(method))
        .withClients(4);
  }

  /** Each method reads or rewrites a whole account. There is only one, because hashing is slow. */
  private Recipe users() {
    String user = "options { login_name: 'largest' ";
    String groups = ("groups: '" + "g".repeat(256) + "' ").repeat(1_000);
    Recipe.Request request =
        client -> {
          if (client <= 1) {
            wire.call(UsersGrpc.getUpdateMethod(), user + groups + "}");
            wire.call(UsersGrpc.getDisableMethod(), user + "}");
            wire.call(UsersGrpc.getEnableMethod(), user + "}");
          }
          var details = wire.start(UsersGrpc.getDetailsMethod(), "");
          assertThat(details.sum(each -> each.getUserDetails().getGroupsCount()))
              .isGreaterThan(1_000);
        };
    Stream<String> methods =
        UsersGrpc.getServiceDescriptor().getMethods().stream()
            .map(Wire::name)
            .filter(name -> !name.endsWith("Password"));
    return Recipe.of("largest user account", request, methods.toArray(String[]::new))
        .before(
            () -> wire.call(UsersGrpc.getCreateMethod(), user + groups + "password: 'secret' }"))
        .after(() -> wire.call(UsersGrpc.getDeleteMethod(), user + "}"));
  }

  @Override
  public void fill() throws Exception {
    List<ByteString> links = new ArrayList<>();
    for (int i = 0; i < LARGE_EVENTS; i++) {
      int bytes = i == LARGE_EVENTS - 1 ? LARGEST_BYTES : EVENT_BYTES;
      AppendRecipes.append(wire, "large", "t", List.of(AppendRecipes.bytes(bytes)));
      links.add(ByteString.copyFromUtf8(i + "@large"));
    }
    AppendRecipes.append(wire, "links", "$>", links);
  }

  static void readLink(Wire wire) throws Exception {
    var page = wire.call(EventLogGrpc.getReadEventsMethod(), "stream: 'links' max_events: 1");
    assertThat(page.getEvents(0).getEvent().getData().toStringUtf8()).isEqualTo("0@large");
  }

  @Override
  public void checkSmallRequest() throws Exception {
    readLink(wire);
    AppendRecipes.append(wire, "small", "t", List.of(ByteString.EMPTY));
  }

  @Override
  public void checkData() throws Exception {
    new ReadRecipes(wire).readAll("large");
  }

  @Override
  public void close() {
    wire.close();
  }
}
