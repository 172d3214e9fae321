package dev.trimaran.server.mixed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.ScavengeResp;
import dev.trimaran.events.client.operations.StartScavengeReq;
import dev.trimaran.events.client.subjects.ForgetReq;
import dev.trimaran.events.client.subjects.SubjectsGrpc;
import dev.trimaran.events.client.users.CreateReq;
import dev.trimaran.events.client.users.DetailsReq;
import dev.trimaran.events.client.users.DisableReq;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.server.mixed.Feature.Check;
import io.kurrent.dbclient.AppendStreamRequest;
import io.kurrent.dbclient.AppendToStreamOptions;
import io.kurrent.dbclient.CreatePersistentSubscriptionToAllOptions;
import io.kurrent.dbclient.CreatePersistentSubscriptionToStreamOptions;
import io.kurrent.dbclient.DeleteStreamOptions;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.NackAction;
import io.kurrent.dbclient.NamedConsumerStrategy;
import io.kurrent.dbclient.PersistentSubscription;
import io.kurrent.dbclient.PersistentSubscriptionInfo;
import io.kurrent.dbclient.PersistentSubscriptionListener;
import io.kurrent.dbclient.ReadStreamOptions;
import io.kurrent.dbclient.ResolvedEvent;
import io.kurrent.dbclient.StreamMetadata;
import io.kurrent.dbclient.StreamState;
import io.kurrent.dbclient.SubscriptionFilter;
import io.kurrent.dbclient.UpdatePersistentSubscriptionToStreamOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The features of the event store. */
final class EventFeatures {

  static final List<Feature> ALL =
      List.of(
          new Feature("appends and retries", EventFeatures::appends),
          new Feature("appends to several streams", EventFeatures::severalStreams),
          new Feature("tags and conditions", EventFeatures::conditions),
          new Feature("stream metadata", EventFeatures::metadata),
          new Feature("metadata without events", EventFeatures::metadataWithoutEvents),
          new Feature("deletes and tombstones", EventFeatures::deletes),
          new Feature("links and category streams", EventFeatures::links),
          new Feature("subjects", EventFeatures::subjects),
          new Feature("users", EventFeatures::users),
          new Feature("malformed metadata", EventFeatures::malformedMetadata),
          new Feature("settings of subscription groups", EventFeatures::groupSettings),
          new Feature("filters of subscription groups", EventFeatures::groupFilters),
          new Feature("a group on a stream", (node, name) -> consumers(node, name, name)),
          new Feature(
              "a group on a category", (node, name) -> consumers(node, name + "-1", "$ce-" + name)),
          new Feature("scavenges", EventFeatures::scavenges));

  private EventFeatures() {}

  private static EventData event(int number) {
    return EventData.builderAsJson("Happened", ("" + number).getBytes(UTF_8)).build();
  }

  private static ProposedEvent proposed(int number, String metadata, String... tags) {
    return new ProposedEvent(
        UUID.randomUUID(),
        "Happened",
        ContentType.JSON,
        ("" + number).getBytes(UTF_8),
        metadata.getBytes(UTF_8),
        List.of(tags));
  }

  private static List<ResolvedEvent> read(Clients node, String stream) throws Exception {
    var options = ReadStreamOptions.get().fromStart().resolveLinkTos();
    return node.kurrent().readStream(stream, options).get().getEvents();
  }

  private static List<String> lines(Clients node, String stream) throws Exception {
    return read(node, stream).stream()
        .map(ResolvedEvent::getEvent)
        .map(event ->
            String.join(
                " ",
                new String(event.getEventData(), UTF_8),
                event.getStreamId() + "@" + event.getRevision(),
                event.getEventId() + " " + event.getPosition().getCommitUnsigned()))
        .toList();
  }

  /**
   * Asserts a stream's data, and returns a check that also compares IDs, revisions and positions.
   */
  private static Check holds(Clients node, String stream, String... data) throws Exception {
    List<String> stored = lines(node, stream);
    assertThat(stored).map(line -> line.substring(0, line.indexOf(' '))).containsExactly(data);
    return old -> assertThat(lines(old, stream)).isEqualTo(stored);
  }

  private static Check both(Check first, Check second) {
    return old -> {
      first.through(old);
      second.through(old);
    };
  }

  private static Check appends(Clients node, String name) throws Exception {
    EventData first = event(1);
    var create = AppendToStreamOptions.get().streamState(StreamState.noStream());
    node.kurrent().appendToStream(name, create, first).get();
    node.kurrent()
        .appendToStream(name, AppendToStreamOptions.get().streamRevision(0), event(2))
        .get();
    Check retry =
        any -> {
          any.kurrent().appendToStream(name, create, first).get();
          assertThatThrownBy(() -> any.kurrent().appendToStream(name, create, event(3)).get())
              .isInstanceOf(ExecutionException.class);
        };
    retry.through(node);
    return both(retry, holds(node, name, "1", "2"));
  }

  private static Check severalStreams(Clients node, String name) throws Exception {
    var requests =
        List.of(
            new AppendStreamRequest(name + "-a", List.of(event(1)).iterator(), StreamState.any()),
            new AppendStreamRequest(name + "-b", List.of(event(2)).iterator(), StreamState.any()));
    node.kurrent().multiStreamAppend(requests.iterator()).get();
    return both(holds(node, name + "-a", "1"), holds(node, name + "-b", "2"));
  }

  private static Check conditions(Clients node, String name) throws Exception {
    var tagged = new EventQuery(List.of(new EventQuery.Item(List.of(), List.of(name))));
    var first = Append.to(name, ExpectedRevision.ANY, List.of(proposed(1, "", name)));
    var second = Append.to(name, ExpectedRevision.ANY, List.of(proposed(2, "", name)));
    var onlyOnce = new AppendCondition(tagged, -1);
    assertThat(node.log().append(new Append(first.writes(), onlyOnce)))
        .isInstanceOf(AppendResult.Written.class);
    Check rejected =
        any -> {
          assertThat(any.log().append(new Append(second.writes(), onlyOnce)))
              .isNotInstanceOf(AppendResult.Written.class);
          assertThat(any.log().read(Read.matching(tagged).upToDate()).events()).hasSize(1);
        };
    rejected.through(node);
    return both(rejected, holds(node, name, "1"));
  }

  private static Check metadata(Clients node, String name) throws Exception {
    var metadata = new StreamMetadata();
    metadata.setMaxCount(2L);
    metadata.setMaxAge(3600L);
    metadata.setCustomProperties(Map.of("owner", "ada"));
    node.kurrent().setStreamMetadata(name, metadata).get();
    node.kurrent().appendToStream(name, event(1), event(2), event(3)).get();
    node.kurrent().appendToStream(name + "-cut", event(1), event(2)).get();
    node.log().truncate(name + "-cut", 1);
    return both(holds(node, name, "2", "3"), holds(node, name + "-cut", "2"));
  }

  /** All releases must treat a stream with metadata but no events in the same way. */
  private static Check metadataWithoutEvents(Clients node, String name) throws Exception {
    var metadata = new StreamMetadata();
    metadata.setMaxCount(10L);
    node.kurrent().setStreamMetadata(name, metadata).get();
    var exists = AppendToStreamOptions.get().streamState(StreamState.streamExists());
    var absent = DeleteStreamOptions.get().streamState(StreamState.noStream());
    node.kurrent().deleteStream(name, absent).handle((result, failure) -> true).get();
    node.kurrent().appendToStream(name, exists, event(1)).handle((result, failure) -> true).get();
    node.kurrent().appendToStream(name, event(2)).get();
    List<String> stored = lines(node, name);
    return old -> assertThat(lines(old, name)).isEqualTo(stored);
  }

  /** Whether a node accepts or rejects such metadata, all releases show the same events. */
  private static Check malformedMetadata(Clients node, String name) throws Exception {
    byte[] json = "{\"$maxCount\":1,\"$tb\":null}".getBytes(UTF_8);
    var metadata = EventData.builderAsJson("$metadata", json).build();
    node.kurrent().appendToStream("$$" + name, metadata).handle((result, failure) -> true).get();
    node.kurrent().appendToStream(name, event(1), event(2)).get();
    List<String> stored = lines(node, name);
    return old -> assertThat(lines(old, name)).isEqualTo(stored);
  }

  private static Check deletes(Clients node, String name) throws Exception {
    node.kurrent().appendToStream(name, event(1)).get();
    node.kurrent().deleteStream(name).get();
    node.kurrent().appendToStream(name, event(2)).get();
    node.kurrent().appendToStream(name + "-ended", event(1)).get();
    node.kurrent().tombstoneStream(name + "-ended").get();
    return both(
        holds(node, name, "2"),
        old ->
            assertThatThrownBy(() -> old.kurrent().appendToStream(name + "-ended", event(2)).get())
                .hasMessageContaining("deleted"));
  }

  private static Check links(Clients node, String name) throws Exception {
    node.kurrent().appendToStream(name + "-1", event(1), event(2)).get();
    var link = EventData.builderAsBinary("$>", ("1@" + name + "-1").getBytes(UTF_8)).build();
    node.kurrent().appendToStream(name, link).get();
    var metadata = new StreamMetadata();
    metadata.setMaxCount(10L);
    node.kurrent().setStreamMetadata("$ce-" + name, metadata).get();
    return both(holds(node, name, "2"), holds(node, "$ce-" + name, "1", "2"));
  }

  private static Check subjects(Clients node, String name) throws Exception {
    var events =
        List.of(
            proposed(1, "{\"$subject\":\"" + name + "-kept\"}"),
            proposed(2, "{\"$subject\":\"" + name + "-erased\"}"));
    node.log().append(Append.to(name, ExpectedRevision.ANY, events));
    var erase = ForgetReq.newBuilder().setSubject(name + "-erased").build();
    assertThat(SubjectsGrpc.newBlockingStub(node.events()).forget(erase).getForgotten()).isTrue();
    node.await("the leader has erased the key", () -> lines(node, name).getLast().startsWith(" "));
    return holds(node, name, "1", "");
  }

  private static Check users(Clients node, String name) {
    var users = UsersGrpc.newBlockingStub(node.events());
    var user = CreateReq.Options.newBuilder().setLoginName(name).setPassword("a password");
    users.create(
        CreateReq.newBuilder().setOptions(user.setFullName("Ada").addGroups("billing")).build());
    users.disable(
        DisableReq.newBuilder()
            .setOptions(DisableReq.Options.newBuilder().setLoginName(name))
            .build());
    var question =
        DetailsReq.newBuilder()
            .setOptions(DetailsReq.Options.newBuilder().setLoginName(name))
            .build();
    return old -> {
      var details =
          UsersGrpc.newBlockingStub(old.events()).details(question).next().getUserDetails();
      assertThat(details.getGroupsList()).containsExactly("billing");
      assertThat(details.getDisabled()).isTrue();
    };
  }

  private static CreatePersistentSubscriptionToStreamOptions group() {
    return CreatePersistentSubscriptionToStreamOptions.get().fromStart();
  }

  /** One group that the earlier release cannot read would stop all groups under an old leader. */
  private static Check groupSettings(Clients node, String name) throws Exception {
    var groups = node.groups();
    groups.createToStream(name, name + "-updated", group()).get();
    var update = UpdatePersistentSubscriptionToStreamOptions.get().checkpointUpperBound(1);
    groups.updateToStream(name, name + "-updated", update).get();
    groups.createToStream(name, name + "-deleted", group()).get();
    groups.deleteToStream(name, name + "-deleted").get();
    List<String> created = new ArrayList<>(List.of(name + "-updated"));
    var unusual =
        List.of(
            group().checkpointUpperBound(1),
            group().checkpointLowerBound(0).checkpointUpperBound(0),
            group().checkpointAfterInMs(0).messageTimeoutInMs(0).maxRetryCount(0),
            group().liveBufferSize(0),
            group().historyBufferSize(2).readBatchSize(1),
            group().namedConsumerStrategy(NamedConsumerStrategy.PINNED).resolveLinkTos(),
            group().startFrom(1000).maxSubscriberCount(1).enableExtraStatistics());
    for (var settings : unusual) {
      String group = name + "-" + created.size();
      groups.createToStream(name, group, settings).get();
      created.add(group);
    }
    return listsGroups(name, created);
  }

  private static Check groupFilters(Clients node, String name) throws Exception {
    List<String> created = new ArrayList<>();
    var filters =
        List.of(
            SubscriptionFilter.newBuilder().addStreamNamePrefix(name),
            SubscriptionFilter.newBuilder().addStreamNamePrefix("$idx-ce-" + name),
            SubscriptionFilter.newBuilder().withEventTypeRegularExpression("^Happened$"),
            SubscriptionFilter.newBuilder().withEventTypeRegularExpression("^(?!\\$)"),
            SubscriptionFilter.newBuilder().withStreamNameRegularExpression("(?<!-test)$"));
    for (var filter : filters) {
      String group = name + "-" + filters.indexOf(filter);
      var options = CreatePersistentSubscriptionToAllOptions.get().filter(filter.build());
      node.groups().createToAll(group, options).get();
      created.add(group);
    }

    return listsGroups(name, created);
  }

  private static Check listsGroups(String name, List<String> created) {
    return old ->
        assertThat(old.groups().listAll().get())
            .map(PersistentSubscriptionInfo::getGroupName)
            .filteredOn(group -> group.startsWith(name + "-"))
            .containsExactlyInAnyOrderElementsOf(created);
  }

  /** The parked message stays parked, and the group keeps delivering new events. */
  private static Check consumers(Clients node, String stream, String source) throws Exception {
    node.kurrent().appendToStream(stream, event(1), event(2)).get();
    node.groups().createToStream(source, "workers", group().resolveLinkTos()).get();
    Check delivers =
        any -> {
          EventData last = event(3);
          any.kurrent().appendToStream(stream, last).get();
          var worker = new Worker(last.getEventId());
          var subscription = any.groups().subscribeToStream(source, "workers", worker).get();
          worker.done.get();
          any.await("a message is parked", () -> parked(any, source) > 0);
          subscription.stop();
        };
    delivers.through(node);
    return old -> {
      old.await("the message is still parked", () -> parked(old, source) > 0);
      old.groups().replayParkedMessagesToStream(source, "workers").get();
      delivers.through(old);
    };
  }

  private static long parked(Clients node, String stream) throws Exception {
    var info = node.groups().getInfoToStream(stream, "workers").get().orElseThrow();
    return info.getStats().getParkedMessageCount();
  }

  /** Parks the first event of its stream and acknowledges the others. */
  private static final class Worker extends PersistentSubscriptionListener {
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();
    private final UUID last;

    Worker(UUID last) {
      this.last = last;
    }

    @Override
    public void onEvent(PersistentSubscription subscription, int retries, ResolvedEvent event) {
      if (event.getEvent().getRevision() == 0) {
        subscription.nack(NackAction.Park, "not understood", event);
      } else {
        subscription.ack(event);
      }
      if (event.getEvent().getEventId().equals(last)) {
        done.complete(true);
      }
    }
  }

  private static Check scavenges(Clients node, String name) throws Exception {
    node.kurrent().appendToStream(name, event(1)).get();
    node.kurrent().deleteStream(name).get();
    node.kurrent().appendToStream(name, event(2)).get();
    var operations = OperationsGrpc.newBlockingStub(node.events());
    node.await(
        "a scavenge starts",
        () ->
            operations.startScavenge(StartScavengeReq.getDefaultInstance()).getScavengeResult()
                == ScavengeResp.ScavengeResult.Started);
    return holds(node, name, "2");
  }
}
