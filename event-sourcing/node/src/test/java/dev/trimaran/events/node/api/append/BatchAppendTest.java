package dev.trimaran.events.node.api.append;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Timestamp;
import dev.trimaran.events.client.rpc.Code;
import dev.trimaran.events.client.shared.BadRequest;
import dev.trimaran.events.client.shared.MaximumAppendSizeExceeded;
import dev.trimaran.events.client.shared.StreamDeleted;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.Timeout;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.shared.WrongExpectedVersion;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.client.streams.TombstoneReq;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.node.api.Answers;
import dev.trimaran.events.node.api.ApiFixture;
import dev.trimaran.raft.node.RaftException;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code Streams.BatchAppend} on one node. */
final class BatchAppendTest {

  private static final BatchAppendReq.Options ANY = options("a").setAny(Empty.newBuilder()).build();

  @TempDir private Path directory;
  private ApiFixture fixture;
  private final Answers<BatchAppendResp> answers = new Answers<>();
  private int ids;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture(directory);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private StreamObserver<BatchAppendReq> call() {
    return StreamsGrpc.newStub(fixture.channel).batchAppend(answers);
  }

  private static UUID id(long id) {
    return UUID.newBuilder().setString(new java.util.UUID(0, id).toString()).build();
  }

  private static BatchAppendReq.Options.Builder options(String stream) {
    return BatchAppendReq.Options.newBuilder()
        .setStreamIdentifier(
            StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(stream)));
  }

  private BatchAppendReq.ProposedMessage message(int bytes) {
    return BatchAppendReq.ProposedMessage.newBuilder()
        .setId(id(++ids))
        .putMetadata("type", "happened")
        .putMetadata("content-type", "application/octet-stream")
        .setData(ByteString.copyFrom(new byte[bytes]))
        .build();
  }

  private BatchAppendReq.Builder part(long correlation, int messages) {
    var part = BatchAppendReq.newBuilder().setCorrelationId(id(correlation));
    for (int i = 0; i < messages; i++) {
      part.addProposedMessages(message(10));
    }
    return part;
  }

  private BatchAppendReq whole(long correlation, BatchAppendReq.Options options, int messages) {
    return part(correlation, messages).setOptions(options).setIsFinal(true).build();
  }

  private List<?> stream(String name) throws IOException {
    return fixture
        .node()
        .reader()
        .readStream(name, 0, Direction.FORWARDS, 10_000, 64 << 20)
        .events();
  }

  @Test
  void separatesInterleavedAppendsByCorrelationId() throws IOException {
    StreamObserver<BatchAppendReq> call = call();
    BatchAppendReq.Options none = options("b").setNoStream(Empty.newBuilder()).build();
    call.onNext(part(1, 2).setOptions(ANY).build());
    call.onNext(part(2, 1).setOptions(none).build());
    call.onNext(part(1, 1).setIsFinal(true).build());
    BatchAppendResp first = answers.next();
    assertThat(first.getCorrelationId()).isEqualTo(id(1));
    assertThat(first.getSuccess().getCurrentRevision()).isEqualTo(2);
    assertThat(first.getSuccess().getPosition().getCommitPosition()).isEqualTo(3);
    assertThat(first.getStreamIdentifier()).isEqualTo(ANY.getStreamIdentifier());
    assertThat(first.hasAny()).isTrue();
    call.onNext(part(2, 0).setIsFinal(true).build());
    BatchAppendResp second = answers.next();
    assertThat(second.getSuccess().getCurrentRevision()).isZero();
    assertThat(second.getSuccess().getPosition().getPreparePosition()).isEqualTo(4);
    assertThat(second.hasNoStream()).isTrue();
    call.onCompleted();
    answers.end();
    assertThat(stream("a")).hasSize(3);
  }

  @Test
  void respondsToEachOfAThousandAppendsInOneCall() throws IOException {
    StreamObserver<BatchAppendReq> call = call();
    int appends = 1_000;
    for (int i = 0; i < appends; i++) {
      call.onNext(whole(i, ANY, 1));
    }
    call.onCompleted();
    Map<Long, UUID> revisions = new HashMap<>();
    for (int i = 0; i < appends; i++) {
      BatchAppendResp answer = answers.next();
      revisions.put(answer.getSuccess().getCurrentRevision(), answer.getCorrelationId());
    }
    answers.end();
    assertThat(revisions).hasSize(appends).containsEntry(999L, id(999));
    assertThat(stream("a")).hasSize(appends);
  }

  @Test
  void aRetriedAppendReturnsTheOriginalResult() {
    StreamObserver<BatchAppendReq> call = call();
    BatchAppendReq append = whole(1, ANY, 3);
    call.onNext(append);
    BatchAppendResp first = answers.next();
    call.onNext(append);
    assertThat(answers.next()).isEqualTo(first);
  }

  @Test
  void anEmptyAppendOnlyChecksTheRevision() {
    StreamObserver<BatchAppendReq> call = call();
    call.onNext(whole(1, options("a").setNoStream(Empty.newBuilder()).build(), 0));
    BatchAppendResp answer = answers.next();
    assertThat(answer.getSuccess().hasNoStream()).isTrue();
    assertThat(answer.getSuccess().hasNoPosition()).isTrue();
  }

  @Test
  void aRevisionConflictFailsTheAppendButNotTheCall() throws InvalidProtocolBufferException {
    StreamObserver<BatchAppendReq> call = call();
    BatchAppendReq.Options exactly = options("a").setStreamPosition(4).build();
    call.onNext(whole(1, exactly, 1));
    BatchAppendResp absent = answers.next();
    assertThat(absent.getError().getCode()).isEqualTo(Code.ALREADY_EXISTS);
    WrongExpectedVersion wrong = absent.getError().getDetails().unpack(WrongExpectedVersion.class);
    assertThat(wrong.hasCurrentNoStream()).isTrue();
    assertThat(wrong.getExpectedStreamPosition()).isEqualTo(4);
    assertThat(absent.getStreamPosition()).isEqualTo(4);
    call.onNext(whole(2, ANY, 2));
    assertThat(answers.next().hasSuccess()).isTrue();
    call.onNext(whole(3, exactly, 1));
    wrong = answers.next().getError().getDetails().unpack(WrongExpectedVersion.class);
    assertThat(wrong.getCurrentStreamRevision()).isEqualTo(1);
  }

  @Test
  void rejectsAnAppendToATombstonedStream() throws InvalidProtocolBufferException {
    var options =
        TombstoneReq.Options.newBuilder()
            .setStreamIdentifier(ANY.getStreamIdentifier())
            .setAny(dev.trimaran.events.client.shared.Empty.getDefaultInstance());
    var ignored =
        StreamsGrpc.newBlockingStub(fixture.channel)
            .tombstone(TombstoneReq.newBuilder().setOptions(options).build());
    assertThat(ignored.hasPosition()).isTrue();
    call().onNext(whole(1, ANY, 1));
    BatchAppendResp answer = answers.next();
    assertThat(answer.getError().getCode()).isEqualTo(Code.NOT_FOUND);
    assertThat(answer.getError().getDetails().unpack(StreamDeleted.class).getStreamIdentifier())
        .isEqualTo(ANY.getStreamIdentifier());
  }

  @Test
  void reportsAnInvalidAppendAfterItsFinalPart() throws InvalidProtocolBufferException {
    StreamObserver<BatchAppendReq> call = call();
    call.onNext(part(1, 0).setOptions(ANY).addProposedMessages(message(10)).build());
    BatchAppendReq.ProposedMessage typeless =
        message(10).toBuilder().removeMetadata("type").build();
    call.onNext(part(1, 0).addProposedMessages(typeless).build());
    call.onNext(whole(2, ANY, 1));
    assertThat(answers.next().getCorrelationId()).isEqualTo(id(2));
    call.onNext(part(1, 1).setIsFinal(true).build());
    BatchAppendResp answer = answers.next();
    assertThat(answer.getError().getCode()).isEqualTo(Code.INVALID_ARGUMENT);
    assertThat(answer.getError().getDetails().unpack(BadRequest.class).getMessage())
        .isEqualTo("Required Metadata Property 'type' is missing");
  }

  @Test
  void rejectsAnOversizedAppend() throws InvalidProtocolBufferException {
    StreamObserver<BatchAppendReq> call = call();
    call.onNext(part(1, 0).setOptions(ANY).build());
    for (int i = 0; i < 5; i++) {
      call.onNext(part(1, 0).addProposedMessages(message(1 << 20)).build());
    }
    call.onNext(part(1, 0).setIsFinal(true).build());
    BatchAppendResp answer = answers.next();
    assertThat(answer.getError().getCode()).isEqualTo(Code.INVALID_ARGUMENT);
    assertThat(
            answer
                .getError()
                .getDetails()
                .unpack(MaximumAppendSizeExceeded.class)
                .getMaxAppendSize())
        .isEqualTo(ApiFixture.LIMITS.appendBytes());
    // The limit applies to each append, and not to their sum.
    for (int i = 0; i < 5; i++) {
      var part = part(2 + i % 2, 0).addProposedMessages(message(1 << 20));
      call.onNext(i < 2 ? part.setOptions(ANY).build() : part.build());
    }
    call.onNext(part(2, 0).setIsFinal(true).build());
    assertThat(answers.next().hasSuccess()).isTrue();
    call.onNext(part(3, 0).setIsFinal(true).build());
    assertThat(answers.next().hasSuccess()).isTrue();
  }

  @Test
  void limitsTheNumberOfUnfinishedAppends() {
    StreamObserver<BatchAppendReq> call = call();
    for (int i = 0; i <= BatchAppendCall.MAX_UNFINISHED_APPENDS; i++) {
      call.onNext(part(i, 0).setOptions(ANY).build());
    }
    assertThat(answers.failureCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
  }

  @Test
  void anAppendWithAnExpiredDeadlineTimesOut() throws IOException {
    StreamObserver<BatchAppendReq> call = call();
    call.onNext(whole(1, ANY.toBuilder().setDeadline(Duration.getDefaultInstance()).build(), 1));
    var past = Timestamp.newBuilder().setSeconds(1);
    call.onNext(whole(2, ANY.toBuilder().setDeadline21100(past).build(), 1));
    for (int i = 0; i < 2; i++) {
      BatchAppendResp answer = answers.next();
      assertThat(answer.getError().getCode()).isEqualTo(Code.DEADLINE_EXCEEDED);
      assertThat(answer.getError().getDetails().is(Timeout.class)).isTrue();
    }
    assertThat(stream("a")).isEmpty();
  }

  @Test
  @Tag("slow")
  void slowWritesTimeOutInDeadlineOrder() {
    Queue<CompletableFuture<CommandResult>> writes = new ConcurrentLinkedQueue<>();
    fixture.writing(_ ->
        command -> {
          var write = new CompletableFuture<CommandResult>();
          writes.add(write);
          return write;
        });
    StreamObserver<BatchAppendReq> call = call();
    call.onNext(whole(1, within(5_000), 1));
    call.onNext(whole(2, within(1_000), 1));
    call.onNext(whole(3, within(3_000), 1));
    for (long id : new long[] {2, 3, 1}) {
      BatchAppendResp answer = answers.next();
      assertThat(answer.getCorrelationId()).isEqualTo(id(id));
      assertThat(answer.getError().getDetails().is(Timeout.class)).isTrue();
    }
    // Their late results are discarded, and the call stays open.
    assertThat(writes).hasSize(3);
    writes.forEach(write ->
        write.completeExceptionally(new RaftException(RaftException.Reason.NO_LEADER, "late")));
    call.onNext(whole(4, within(20), 1));
    assertThat(answers.next().getCorrelationId()).isEqualTo(id(4));
    call.onCompleted();
    answers.end();
  }

  private static BatchAppendReq.Options within(int millis) {
    return ANY.toBuilder()
        .setDeadline(
            Duration.newBuilder().setSeconds(millis / 1_000).setNanos(millis % 1_000 * 1_000_000))
        .build();
  }

  @Test
  void overloadFailsOneAppendButAMissingLeaderFailsTheCall() {
    StreamObserver<BatchAppendReq> call = call();
    failing(RaftException.Reason.OVERLOADED);
    call.onNext(whole(1, ANY, 1));
    BatchAppendResp answer = answers.next();
    assertThat(answer.getError().getCode()).isEqualTo(Code.UNAVAILABLE);
    assertThat(answer.getError().getMessage()).startsWith("Server Is Too Busy");
    failing(RaftException.Reason.NO_LEADER);
    call.onNext(whole(2, ANY, 1));
    assertThat(answers.failureCode()).isEqualTo(Status.Code.UNAVAILABLE);
  }

  /** The call's status is the only field in which clients would see the reason. */
  @Test
  void aFullDiskFailsTheCallWithTheReason() {
    failing(RaftException.Reason.DISK_FULL);
    call().onNext(whole(1, ANY, 1));
    Status status = answers.failure().getStatus();
    assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(status.getDescription())
        .startsWith("Server Is Not Ready: told to fail (trimaran stream scavenge frees");
  }

  private void failing(RaftException.Reason reason) {
    fixture.writing(
        _ -> command -> CompletableFuture.failedFuture(new RaftException(reason, "told to fail")));
  }

  @Test
  void losingLeadershipFailsOnlyCallsThatRequireTheLeader() {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("requires-leader", Metadata.ASCII_STRING_MARSHALLER), "true");
    StreamObserver<BatchAppendReq> strict =
        StreamsGrpc.newStub(fixture.channel)
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
            .batchAppend(answers);
    Answers<BatchAppendResp> others = new Answers<>();
    StreamObserver<BatchAppendReq> lenient =
        StreamsGrpc.newStub(fixture.channel).batchAppend(others);
    strict.onNext(whole(1, ANY, 1));
    assertThat(answers.next().hasSuccess()).isTrue();
    fixture.leads = false;
    strict.onNext(whole(2, ANY, 1));
    StatusRuntimeException failure = answers.failure();
    assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
    assertThat(Answers.trailer(failure, "exception")).isEqualTo("not-leader");
    assertThat(Answers.trailer(failure, "leader-endpoint-host")).isEqualTo("127.0.0.1");
    assertThat(Answers.trailer(failure, "leader-endpoint-port"))
        .asInt()
        .isEqualTo(fixture.otherPort());
    lenient.onNext(whole(3, ANY, 1));
    assertThat(others.next().hasSuccess()).isTrue();
  }
}
