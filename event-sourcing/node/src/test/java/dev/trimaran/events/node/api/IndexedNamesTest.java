package dev.trimaran.events.node.api;

import static dev.trimaran.events.node.api.RecordsFixture.check;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.trimaran.events.client.rpc.Code;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.client.streams.TombstoneReq;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Streams that are served from the index are read-only, because reads would not return appended
 * events.
 */
final class IndexedNamesTest {

  private static final Empty EMPTY = Empty.getDefaultInstance();
  private static final UUID ID =
      UUID.newBuilder().setString(new java.util.UUID(0, 1).toString()).build();

  private RecordsFixture fixture;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    fixture = new RecordsFixture(directory);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private static StreamIdentifier stream(String name) {
    return StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(name)).build();
  }

  private StatusRuntimeException append(String stream) {
    Answers<AppendResp> answers = new Answers<>();
    StreamObserver<AppendReq> call = StreamsGrpc.newStub(fixture.node.channel).append(answers);
    call.onNext(
        AppendReq.newBuilder()
            .setOptions(
                AppendReq.Options.newBuilder()
                    .setStreamIdentifier(stream(stream))
                    .setAny(dev.trimaran.events.client.shared.Empty.getDefaultInstance()))
            .build());
    call.onNext(
        AppendReq.newBuilder()
            .setProposedMessage(
                AppendReq.ProposedMessage.newBuilder()
                    .setId(ID)
                    .putMetadata("type", "happened")
                    .putMetadata("content-type", "application/json"))
            .build());
    call.onCompleted();
    return answers.failure();
  }

  private BatchAppendResp batch(String stream) {
    Answers<BatchAppendResp> answers = new Answers<>();
    StreamsGrpc.newStub(fixture.node.channel)
        .batchAppend(answers)
        .onNext(
            BatchAppendReq.newBuilder()
                .setCorrelationId(ID)
                .setOptions(
                    BatchAppendReq.Options.newBuilder()
                        .setStreamIdentifier(stream(stream))
                        .setAny(EMPTY))
                .addProposedMessages(
                    BatchAppendReq.ProposedMessage.newBuilder()
                        .setId(ID)
                        .putMetadata("type", "happened")
                        .putMetadata("content-type", "application/json"))
                .setIsFinal(true)
                .build());
    return answers.next();
  }

  private StatusRuntimeException delete(String stream) {
    var options = DeleteReq.Options.newBuilder().setStreamIdentifier(stream(stream));
    return catchThrowableOfType(
        StatusRuntimeException.class,
        () ->
            StreamsGrpc.newBlockingStub(fixture.node.channel)
                .delete(DeleteReq.newBuilder().setOptions(options).build()));
  }

  private StatusRuntimeException tombstone(String stream) {
    var options = TombstoneReq.Options.newBuilder().setStreamIdentifier(stream(stream));
    return catchThrowableOfType(
        StatusRuntimeException.class,
        () ->
            StreamsGrpc.newBlockingStub(fixture.node.channel)
                .tombstone(TombstoneReq.newBuilder().setOptions(options).build()));
  }

  private static void assertDenied(StatusRuntimeException failure, String stream) {
    assertThat(failure).isNotNull();
    assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
    assertThat(failure)
        .hasMessageContaining(stream)
        .hasMessageContaining("write to one of those streams");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"$ce-order", "$et-happened", "$streams", "$idx-all", "$idx-ce-a", "$idx-et-a"})
  void rejectsWritesToIndexStreams(String name) throws IOException {
    assertDenied(append(name), name);
    BatchAppendResp batch = batch(name);
    assertThat(batch.getError().getCode()).isEqualTo(Code.PERMISSION_DENIED);
    assertThat(batch.getError().getMessage()).contains(name);
    assertDenied(fixture.session(fixture.request(name, 1)).failure(), name);
    assertDenied(fixture.refused(fixture.records("a", name)), name);
    assertDenied(delete(name), name);
    assertDenied(tombstone(name), name);
    StatusRuntimeException checked =
        fixture.refused(fixture.records("a").addChecks(check(name, -1)));
    assertThat(checked.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(fixture.all()).isEmpty();
    // Their metadata streams, and streams with similar names, are ordinary streams.
    fixture.append(fixture.records("$$" + name, "$" + name.substring(1, 3) + "x", "$idx-x"));
    assertThat(fixture.all()).hasSize(3);
  }

  @Test
  void stillAppliesOldLogEntriesThatWriteToAnIndexStream() throws IOException {
    var event =
        new ProposedEvent(
            new EventId(0, 1), "old", ContentType.JSON, new byte[0], new byte[0], List.of());
    var write = new StreamAppend("$ce-order", ExpectedRevision.ANY, List.of(event));
    byte[] entry = CommandCodec.encode(new EventCommand.Append(1, List.of(write), null));
    fixture.node.node().raft().propose(entry).join();
    assertThat(fixture.all()).containsExactly("$ce-order@0");
  }
}
