package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.events.client.rpc.Code;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests very large events and appends over gRPC, with the server's default limits. */
class EventSizesTest {

  private static final Empty EMPTY = Empty.getDefaultInstance();
  private static final int MIB = 1 << 20;

  @TempDir private Path directory;
  private RunningRoles node;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws IOException {
    ServerConfig config = single(directory, "--roles=events");
    node = startReady(config);
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", requireNonNull(node.events()).address().port())
            .usePlaintext()
            .maxInboundMessageSize(17 * MIB) // as in KurrentDB's Java client
            .build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    node.close();
  }

  private static StreamIdentifier stream(String name) {
    return StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(name)).build();
  }

  private static UUID id(long number) {
    return UUID.newBuilder()
        .setStructured(UUID.Structured.newBuilder().setLeastSignificantBits(number))
        .build();
  }

  /** Captures the single response of a call. */
  private static final class Answer<T> implements StreamObserver<T> {
    private final CompletableFuture<T> answer = new CompletableFuture<>();

    @Override
    public void onNext(T message) {
      answer.complete(message);
    }

    @Override
    public void onError(Throwable failure) {
      answer.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {}
  }

  private AppendResp append(int bytes) {
    var answer = new Answer<AppendResp>();
    StreamObserver<AppendReq> call = StreamsGrpc.newStub(channel).append(answer);
    call.onNext(
        AppendReq.newBuilder()
            .setOptions(
                AppendReq.Options.newBuilder().setStreamIdentifier(stream("large")).setAny(EMPTY))
            .build());
    call.onNext(
        AppendReq.newBuilder()
            .setProposedMessage(
                AppendReq.ProposedMessage.newBuilder()
                    .setId(id(bytes))
                    .putMetadata("type", "large")
                    .putMetadata("content-type", "application/octet-stream")
                    .setData(UnsafeByteOperations.unsafeWrap(new byte[bytes])))
            .build());
    call.onCompleted();
    return answer.answer.join();
  }

  private Iterator<ReadResp> read(String stream) {
    return StreamsGrpc.newBlockingStub(channel)
        .read(
            ReadReq.newBuilder()
                .setOptions(
                    ReadReq.Options.newBuilder()
                        .setStream(
                            ReadReq.Options.StreamOptions.newBuilder()
                                .setStreamIdentifier(stream(stream))
                                .setStart(EMPTY))
                        .setCount(Long.MAX_VALUE)
                        .setNoFilter(EMPTY)
                        .setUuidOption(
                            ReadReq.Options.UUIDOption.newBuilder().setStructured(EMPTY)))
                .build());
  }

  @Test
  @Tag("slow")
  void acceptsA16MebibyteEventAndRejectsA17MebibyteEvent() {
    assertThat(append(16 * MIB).getSuccess().getCurrentRevision()).isZero();
    assertThat(read("large").next().getEvent().getEvent().getData().size()).isEqualTo(16 * MIB);
    StatusRuntimeException refused = refusal(17 * MIB);
    assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(trailer(refused, "exception")).isEqualTo("maximum-append-event-size-exceeded");
    assertThat(trailer(refused, "maximum-append-event-size")).isEqualTo("" + 16 * MIB);
    assertThat(trailer(refused, "event-id")).isEqualTo("00000000-0000-0000-0000-000001100000");
    assertThat(trailer(refused, "proposed-append-event-size")).isEqualTo("" + 17 * MIB);
    assertThat(append(1).getSuccess().getCurrentRevision()).isEqualTo(1);
  }

  private StatusRuntimeException refusal(int bytes) {
    try {
      append(bytes);
    } catch (CompletionException e) {
      if (e.getCause() instanceof StatusRuntimeException refused) {
        return refused;
      }
      throw e;
    }
    throw new AssertionError(bytes + " bytes were taken");
  }

  private static String trailer(StatusRuntimeException failure, String name) {
    Metadata trailers = failure.getTrailers();
    String value =
        trailers == null
            ? null
            : trailers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
    return value == null ? "" : value;
  }

  @Test
  @Tag("slow")
  void acceptsAHundredThousandTinyEventsInOneAppend() {
    int many = 100_000;

    // On a busy machine the server may time out. Sending the same IDs again is idempotent.
    BatchAppendResp told =
        Await.that("the append is answered")
            .until(
                () -> appendTinyEvents(many),
                reply -> reply.getError().getCode() != Code.DEADLINE_EXCEEDED);
    assertThat(told.getSuccess().getCurrentRevision()).as("%s", told).isEqualTo(many - 1);
    long inOrder = 0;
    for (Iterator<ReadResp> events = read("tiny"); events.hasNext(); ) {
      if (events.next().getEvent().getEvent().getStreamRevision() == inOrder) {
        inOrder++;
      }
    }
    assertThat(inOrder).isEqualTo(many);
  }

  private BatchAppendResp appendTinyEvents(int many) {
    var answer = new Answer<BatchAppendResp>();
    StreamObserver<BatchAppendReq> call = StreamsGrpc.newStub(channel).batchAppend(answer);
    var part = BatchAppendReq.newBuilder().setCorrelationId(id(1));
    part.setOptions(
        BatchAppendReq.Options.newBuilder()
            .setStreamIdentifier(stream("tiny"))
            .setNoStream(com.google.protobuf.Empty.getDefaultInstance()));
    for (int i = 1; i <= many; i++) {
      part.addProposedMessages(
          BatchAppendReq.ProposedMessage.newBuilder()
              .setId(id(i))
              .putMetadata("type", "t")
              .putMetadata("content-type", "application/octet-stream"));
      if (i % 10_000 == 0) {
        call.onNext(part.setIsFinal(i == many).build());
        part = BatchAppendReq.newBuilder().setCorrelationId(id(1));
      }
    }
    BatchAppendResp response = answer.answer.join();
    call.onCompleted();
    return response;
  }
}
