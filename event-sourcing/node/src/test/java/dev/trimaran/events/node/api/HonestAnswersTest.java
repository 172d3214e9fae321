package dev.trimaran.events.node.api;

import static dev.trimaran.events.node.api.GroupClients.EMPTY;
import static dev.trimaran.events.node.api.KurrentFixture.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.ListReq;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import dev.trimaran.events.client.persistent.UpdateReq;
import dev.trimaran.events.client.projections.DisableReq;
import dev.trimaran.events.client.projections.EnableReq;
import dev.trimaran.events.client.projections.ProjectionsGrpc;
import dev.trimaran.events.client.projections.StatisticsReq;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.raft.node.RaftException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Requests that the store cannot honor fail with KurrentDB's error texts. Tests share one node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HonestAnswersTest {

  private static final String INVALID_POSITION =
      "INVALID_ARGUMENT: Trying to read from an invalid position.";

  private GroupClients groups;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    groups = new GroupClients(directory);
    groups.append("first", 1);
  }

  @AfterEach
  void repair() {
    groups.node.leads = true;
    groups.node.unreadable = _ -> false;
    groups.node.writing(writer -> writer);
  }

  @AfterAll
  void stop() {
    groups.close();
  }

  private long lastPosition() {
    return groups.node.node().reader().nextPosition();
  }

  private Answers<ReadResp> read(ReadReq.Options.Builder options) {
    var answers = new Answers<ReadResp>();
    options.setNoFilter(EMPTY).getUuidOptionBuilder().setStructured(EMPTY);
    StreamsGrpc.newStub(groups.node.channel)
        .read(ReadReq.newBuilder().setOptions(options).build(), answers);
    return answers;
  }

  private static ReadReq.Options.Builder all(long position) {
    var options = ReadReq.Options.newBuilder();
    options
        .getAllBuilder()
        .getPositionBuilder()
        .setCommitPosition(position)
        .setPreparePosition(position);
    return options;
  }

  private static ReadReq.Options.Builder stream(String name, long revision) {
    var options = ReadReq.Options.newBuilder();
    options.getStreamBuilder().setStreamIdentifier(GroupClients.stream(name)).setRevision(revision);
    return options;
  }

  private Answers<ReadResp> subscribe(ReadReq.Options.Builder options) {
    return read(options.setSubscription(ReadReq.Options.SubscriptionOptions.getDefaultInstance()));
  }

  private void createOnAll(String name, CreateReq.AllOptions.Builder all) {
    var options =
        CreateReq.Options.newBuilder().setGroupName(name).setSettings(GroupClients.settings());
    groups.calls.create(CreateReq.newBuilder().setOptions(options.setAll(all)).build());
  }

  private List<SubscriptionInfo> list() {
    var all = ListReq.Options.newBuilder().setListAllSubscriptions(EMPTY);
    return groups.calls.list(ListReq.newBuilder().setOptions(all).build()).getSubscriptionsList();
  }

  @Test
  void aPositionBeyondTheLogIsRejected() {
    long last = lastPosition();
    assertThat(subscribe(all(last)).next().hasConfirmation()).isTrue();
    assertThat(subscribe(all(last + 1)).failure()).hasMessageStartingWith(INVALID_POSITION);
    read(all(last + 1).setCount(1)).end();
    assertThat(read(all(last + 2).setCount(1)).failure()).hasMessageStartingWith(INVALID_POSITION);
    var backwards =
        all(last + 9).setCount(1).setReadDirection(ReadReq.Options.ReadDirection.Backwards);
    assertThat(read(backwards).next().hasEvent()).isTrue();
    var beyond = CreateReq.AllOptions.newBuilder();
    beyond.getPositionBuilder().setCommitPosition(last + 2).setPreparePosition(last + 2);
    assertThatThrownBy(() -> createOnAll("beyond", beyond))
        .hasMessageStartingWith(INVALID_POSITION);
  }

  @Test
  void aSubscriberBeyondTheEndOfAStreamIsNotCaughtUp() {
    groups.append("short-1", 1);
    assertThat(subscribe(stream("$ce-short", 1)).failure())
        .hasMessageStartingWith(INVALID_POSITION);
    Answers<ReadResp> early = subscribe(stream("short-1", 2));
    assertThat(early.next().hasConfirmation()).isTrue();
    groups.append("short-1", 3);
    assertThat(early.next().getEvent().getEvent().getStreamRevision()).isEqualTo(3);
    assertThat(early.next().getCaughtUp().getStreamRevision()).isEqualTo(3);
  }

  @Test
  void rejectsSubscriptionsToUnsupportedSystemStreams() {
    for (String name : List.of("$bc-7", "$category-order")) {
      assertThat(subscribe(stream(name, 0)).failureCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
      assertThatThrownBy(() -> groups.create(name, GroupClients.settings()))
          .hasMessageStartingWith("UNIMPLEMENTED");
    }
    for (String name : List.of("$idx-ce-order", "$all")) {
      assertThat(subscribe(stream(name, 0)).failureCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    }
  }

  private static CreateReq.AllOptions.Builder index(String name) {
    var all = CreateReq.AllOptions.newBuilder().setStart(EMPTY);
    all.getFilterBuilder().setCount(EMPTY).getStreamIdentifierBuilder().addPrefix(name);
    return all;
  }

  @Test
  void aGroupReadsAnIndex() {
    groups.append("indexed-1", 1);
    for (String[] pair :
        new String[][] {{"$idx-ce-indexed", "indexed-1"}, {"$idx-et-type", "first"}}) {
      createOnAll("g", index(pair[0]));
      assertThat(groups.connect("$all", 1).next().getEvent().getStreamIdentifier())
          .isEqualTo(GroupClients.stream(pair[1]));
      groups.delete("$all");
    }
    assertThatThrownBy(() -> createOnAll("g", index("$idx-all")))
        .hasMessageContaining("cannot read the index");
    assertThatThrownBy(() -> createOnAll("g", index("$idx-x")))
        .hasMessageContaining("does not exist; the available indexes are");
  }

  private static void assertNotReady(Runnable call) {
    assertThatThrownBy(call::run).hasMessage("UNAVAILABLE: Server Is Not Ready");
  }

  @Test
  void aFollowerRejectsGroupQueriesWithTheLeadersAddress() {
    groups.node.leads = false;
    assertNotReady(this::list);
    assertNotReady(() -> groups.info("s"));
    var failure = catchThrowableOfType(StatusRuntimeException.class, this::list);
    assertThat(Answers.trailer(failure, "leader-endpoint-port"))
        .asInt()
        .isEqualTo(groups.node.otherPort());
  }

  @Test
  void listingGroupsFailsWhileAGroupIsUnreadable() {
    groups.node.unreadable = stream -> stream.endsWith("unreadable::g-checkpoint");
    groups.create("unreadable", GroupClients.settings());
    assertNotReady(this::list);
    groups.node.unreadable = _ -> false;
    assertThat(list()).extracting(SubscriptionInfo::getEventSource).contains("unreadable");
  }

  @Test
  void creatingAGroupDuringALeaderChangeReturnsUnavailable() {
    groups.node.writing(_ ->
        command ->
            CompletableFuture.failedFuture(
                new RaftException(RaftException.Reason.TRANSFER, "handover")));
    assertThatThrownBy(() -> groups.create("moved", GroupClients.settings()))
        .hasMessageStartingWith("UNAVAILABLE: Server Is Not Ready");
  }

  @Test
  void updatingAGroupThatStartedAtTheEndKeepsItsStartPosition() throws IOException {
    groups.append("tail", 2);
    var options =
        CreateReq.Options.newBuilder().setGroupName("g").setSettings(GroupClients.settings());
    options.getStreamBuilder().setStreamIdentifier(GroupClients.stream("tail")).setEnd(EMPTY);
    CreateReq request = CreateReq.newBuilder().setOptions(options).build();
    groups.calls.create(request);
    assertThat(groups.info("tail").getLastCheckpointedEventPosition()).isEmpty();
    groups.append("tail", 1);
    groups.calls.update(UpdateReq.parseFrom(request.toByteArray()));
    assertThat(groups.connect("tail", 1).numbers(1)).containsExactly(2L);
  }

  @Test
  void errorsHaveTheTextsOfKurrentDb() {
    assertThatThrownBy(() -> groups.info("texts"))
        .hasMessage("NOT_FOUND: Subscription group g on stream texts does not exist.");
    groups.create("texts", GroupClients.settings());
    assertThatThrownBy(() -> groups.create("texts", GroupClients.settings()))
        .hasMessage("ALREADY_EXISTS: Subscription group g on stream texts exists.");
    assertThatThrownBy(() -> groups.replay("texts", -1)).hasMessageStartingWith("INVALID_ARGUMENT");
    GroupClients.Consumer consumer = groups.connect("texts", 1);
    groups.delete("texts");
    assertThat(consumer.answers.failure())
        .hasMessage("CANCELLED: Subscription group g on stream texts was dropped.");
    var delete = DeleteReq.newBuilder();
    delete.getOptionsBuilder().setStreamIdentifier(GroupClients.stream("texts")).setNoStream(EMPTY);
    assertThatThrownBy(
            () -> StreamsGrpc.newBlockingStub(groups.node.channel).delete(delete.build()))
        .hasMessageContaining(
            "Delete failed due to WrongExpectedVersion. Stream: texts,"
                + " Expected version: -1, Actual version: -1")
        .hasMessageContaining("nothing to delete");
  }

  private void enable(String name) {
    var request = EnableReq.newBuilder().setOptions(EnableReq.Options.newBuilder().setName(name));
    ProjectionsGrpc.newBlockingStub(groups.node.channel).enable(request.build());
  }

  @Test
  void supportedSystemProjectionsAreRunningAndCannotBeDisabled() {
    var projections = ProjectionsGrpc.newBlockingStub(groups.node.channel);
    var all =
        StatisticsReq.newBuilder()
            .setOptions(StatisticsReq.Options.newBuilder().setContinuous(EMPTY));
    List<String> listed = new ArrayList<>();
    projections
        .statistics(all.build())
        .forEachRemaining(one -> {
          enable(one.getDetails().getName());
          listed.add(one.getDetails().getName() + " " + one.getDetails().getStatus());
        });
    assertThat(listed)
        .containsExactly("$by_category Running", "$by_event_type Running", "$streams Running");
    assertThatThrownBy(() -> enable("$by_correlation_id")).hasMessageStartingWith("UNIMPLEMENTED");
    assertThatThrownBy(() -> enable("mine")).hasMessageStartingWith("NOT_FOUND");
    var disable =
        DisableReq.newBuilder().setOptions(DisableReq.Options.newBuilder().setName("$streams"));
    assertThatThrownBy(() -> projections.disable(disable.build()))
        .hasMessageContaining("cannot be disabled");
  }
}
