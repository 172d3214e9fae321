package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.trimaran.events.client.persistent.ListReq;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamDeleted;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.client.streams.TombstoneReq;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventId;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the requests and error texts that other clients depend on: Python's {@code kurrentdbclient}
 * and {@code esdbclient}, and Emmett. These clients are not run here.
 */
final class ClientHabitsTest {

  private static final Empty EMPTY = Empty.getDefaultInstance();

  private ApiFixture node;
  private GroupClients groups;
  private StreamsGrpc.StreamsBlockingStub streams;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = new ApiFixture(directory);
    groups = new GroupClients(node);
    streams = StreamsGrpc.newBlockingStub(node.channel);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static DeleteReq.Options.Builder options(String stream) {
    return DeleteReq.Options.newBuilder().setStreamIdentifier(GroupClients.stream(stream));
  }

  private static DeleteReq delete(DeleteReq.Options.Builder options) {
    return DeleteReq.newBuilder().setOptions(options).build();
  }

  private void tombstone(String stream) {
    var _ =
        streams.tombstone(
            TombstoneReq.newBuilder()
                .setOptions(
                    TombstoneReq.Options.newBuilder()
                        .setStreamIdentifier(GroupClients.stream(stream))
                        .setAny(EMPTY))
                .build());
  }

  private static void refused(ThrowingCallable call, Code code, String kind, String words) {
    StatusRuntimeException failure = catchThrowableOfType(StatusRuntimeException.class, call);
    assertThat(failure.getStatus().getCode()).isEqualTo(code);
    assertThat(GroupClients.kind(failure)).isEqualTo(kind);
    assertThat(failure.getStatus().getDescription()).contains(words);
  }

  @Test
  void aFailedDeleteHasADescriptiveMessage() {
    String conflict = "wrong-expected-version";
    for (DeleteReq.Options.Builder any :
        List.of(options("never").setAny(EMPTY), options("never").setNoStream(EMPTY))) {
      refused(
          () -> streams.delete(delete(any)),
          Code.FAILED_PRECONDITION,
          conflict,
          "WrongExpectedVersion. Stream: never, Expected version: ");
      refused(
          () -> streams.delete(delete(any)),
          Code.FAILED_PRECONDITION,
          conflict,
          "Actual version: -1");
    }
    groups.append("s", 2);
    refused(
        () -> streams.delete(delete(options("s").setRevision(0))),
        Code.FAILED_PRECONDITION,
        conflict,
        "Expected version: 0, Actual version: 1");
    for (int twice = 0; twice < 2; twice++) {
      assertThat(streams.delete(delete(options("s").setRevision(1))).hasPosition()).isTrue();
      assertThat(streams.delete(delete(options("s").setAny(EMPTY))).hasPosition()).isTrue();
    }
    String deleted = "stream-deleted";
    refused(
        () -> streams.delete(delete(options("s").setStreamExists(EMPTY))),
        Code.FAILED_PRECONDITION,
        deleted,
        "is deleted");
    tombstone("s");
    refused(
        () -> streams.delete(delete(options("s").setAny(EMPTY))),
        Code.FAILED_PRECONDITION,
        deleted,
        "is deleted");
    tombstone("never");
    refused(() -> tombstone("never"), Code.FAILED_PRECONDITION, deleted, "is deleted");
  }

  @Test
  void aDeletedStreamFailsAStreamExistsCheck() throws InvalidProtocolBufferException {
    groups.append("s", 2);
    assertThat(streams.delete(delete(options("s").setAny(EMPTY))).hasPosition()).isTrue();
    var appended = new Answers<dev.trimaran.events.client.streams.AppendResp>();
    StreamObserver<AppendReq> append = StreamsGrpc.newStub(node.channel).append(appended);
    append.onNext(
        AppendReq.newBuilder()
            .setOptions(
                AppendReq.Options.newBuilder()
                    .setStreamIdentifier(GroupClients.stream("s"))
                    .setStreamExists(EMPTY))
            .build());
    append.onCompleted();
    assertThat(GroupClients.kind(appended.failure())).isEqualTo("stream-deleted");
    BatchAppendResp answer =
        batch(
            BatchAppendReq.Options.newBuilder()
                .setStreamIdentifier(GroupClients.stream("s"))
                .setStreamExists(com.google.protobuf.Empty.getDefaultInstance()),
            "0b9b2b7e-9a54-4a34-9f63-2c5a0c4f9a11");
    assertThat(answer.getError().getDetails().unpack(StreamDeleted.class).getStreamIdentifier())
        .isEqualTo(GroupClients.stream("s"));
  }

  private BatchAppendResp batch(BatchAppendReq.Options.Builder options, String id) {
    var answers = new Answers<BatchAppendResp>();
    StreamObserver<BatchAppendReq> call = StreamsGrpc.newStub(node.channel).batchAppend(answers);
    call.onNext(
        BatchAppendReq.newBuilder()
            .setCorrelationId(UUID.newBuilder().setString("0b9b2b7e9a544a349f632c5a0c4f9a22"))
            .setOptions(options)
            .addProposedMessages(
                BatchAppendReq.ProposedMessage.newBuilder()
                    .setId(UUID.newBuilder().setString(id))
                    .putAllMetadata(Map.of("type", "T", "content-type", "application/json"))
                    .setData(ByteString.copyFromUtf8("{}")))
            .setIsFinal(true)
            .build());
    call.onCompleted();
    return answers.next();
  }

  @Test
  void acceptsUuidsWithAndWithoutDashes() throws IOException {
    var any =
        BatchAppendReq.Options.newBuilder()
            .setStreamIdentifier(GroupClients.stream("s"))
            .setAny(com.google.protobuf.Empty.getDefaultInstance());
    String id = "3F6B5f2a-9a54-4a34-9f63-2c5a0c4f9a11";
    assertThat(batch(any, id).hasSuccess()).isTrue();
    assertThat(batch(any, id.replace("-", "")).getSuccess().getCurrentRevision()).isZero();
    for (String none :
        List.of("", "1-1-1-1-1", "no uuid", id + "0", id.replace("-", "").replace('a', 'g'))) {
      assertThat(batch(any, none).getError().getMessage()).contains("an id must be a UUID");
    }
    assertThat(node.node().reader().readStream("s", 0, Direction.FORWARDS, 9, 1 << 20).events())
        .extracting(event -> event.event().id())
        .containsExactly(new EventId(0x3f6b5f2a9a544a34L, 0x9f632c5a0c4f9a11L));
  }

  @Test
  void theNotLeaderErrorHasTheTextThatThePythonClientExpects() {
    node.leads = false;
    var headers = new Metadata();
    headers.put(Metadata.Key.of("requires-leader", Metadata.ASCII_STRING_MARSHALLER), "true");
    var leaderOnly =
        StreamsGrpc.newBlockingStub(
            ClientInterceptors.intercept(
                node.channel, MetadataUtils.newAttachHeadersInterceptor(headers)));
    StatusRuntimeException failure =
        catchThrowableOfType(
            StatusRuntimeException.class,
            () -> leaderOnly.delete(delete(options("s").setAny(EMPTY))));
    assertThat(failure.getStatus().getCode()).isEqualTo(Code.NOT_FOUND);
    assertThat(failure.getStatus().getDescription()).isEqualTo("Leader info available");
  }

  @Test
  void groupsAcceptUnusualLimitsButRejectAnOversizedReadBatch() {
    groups.create(
        "s",
        GroupClients.settings()
            .setMinCheckpointCount(10)
            .setMaxCheckpointCount(1)
            .setLiveBufferSize(0)
            .setMaxSubscriberCount(1));
    SubscriptionInfo info = groups.info("s");
    assertThat(info.getMinCheckPointCount()).isEqualTo(10);
    assertThat(info.getMaxCheckPointCount()).isEqualTo(1);
    groups.append("s", 3);
    GroupClients.Consumer consumer = groups.connect("s", 5);
    consumer.ack(consumer.next());
    groups.until("s", now -> now.getLastCheckpointedEventPosition().equals("0"));
    StatusRuntimeException second = groups.new Consumer("s", 5).answers.failure();
    assertThat(second.getStatus().getDescription()).startsWith("Maximum subscriptions reached");
    refused(
        () ->
            groups.create(
                "t", GroupClients.settings().setReadBatchSize(500).setHistoryBufferSize(500)),
        Code.INTERNAL,
        "persistent-subscription-failed",
        "read batch");
  }

  @Test
  void listingAStreamWithoutGroupsReturnsNotFound() {
    var none =
        ListReq.Options.newBuilder()
            .setListForStream(
                ListReq.StreamOption.newBuilder().setStream(GroupClients.stream("s")));
    refused(
        () -> groups.calls.list(ListReq.newBuilder().setOptions(none).build()),
        Code.NOT_FOUND,
        "persistent-subscription-does-not-exist",
        "Subscription group  on stream s does not exist.");
  }
}
