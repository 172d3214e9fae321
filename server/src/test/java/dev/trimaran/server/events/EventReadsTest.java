package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The server sends messages in batches, and readers receive them individually. */
@Tag("slow")
@Tag("seeded")
@Tag("soak")
class EventReadsTest {

  private static final Empty EMPTY = Empty.getDefaultInstance();
  private static final StreamIdentifier STREAM =
      StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8("s")).build();

  @TempDir Path directory;

  static LongStream seeds() {
    return Seeds.range(Soak.size(3, 10));
  }

  /** Reads repeatedly, because a warmed-up server responds on the thread that reads requests. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void eventsOfAllSizesAreReadBackUnchanged(long seed) throws Exception {
    ServerConfig config = single(directory, "--roles=events");
    List<ByteString> written = payloads(seed);
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", server.address().port())
              .usePlaintext()
              .maxInboundMessageSize(8 << 20)
              .build();
      try {
        append(channel, written);
        List<ByteString> read = new ArrayList<>();
        read(channel, Long.MAX_VALUE, read);
        assertThat(read).isEqualTo(written);
        List<ByteString> pieces = new ArrayList<>();
        for (int count = 1; pieces.size() < written.size(); count = count % 140 + 7) {
          read(channel, count, pieces);
        }
        assertThat(pieces).isEqualTo(written);
      } finally {
        channel.shutdownNow();
      }
    }
  }

  /** Continues after the events in {@code read}. Half of the reads require the leader. */
  private static void read(ManagedChannel channel, long count, List<ByteString> read) {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("requires-leader", Metadata.ASCII_STRING_MARSHALLER),
        String.valueOf(count % 2 == 0));
    StreamsGrpc.newBlockingStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .withDeadlineAfter(90, TimeUnit.SECONDS)
        .read(from(read.size(), count))
        .forEachRemaining(answer -> {
          assertThat(answer.getContentCase()).isEqualTo(ReadResp.ContentCase.EVENT);
          assertThat(answer.getEvent().getEvent().getStreamRevision()).isEqualTo(read.size());
          read.add(answer.getEvent().getEvent().getData());
        });
  }

  /** Most payloads are small, some exceed a batch, and one exceeds a transport buffer. */
  private static List<ByteString> payloads(long seed) {
    var random = new SplittableRandom(seed);
    List<ByteString> payloads = new ArrayList<>();
    for (int i = 0; i < 1_500; i++) {
      int size = i == 700 ? 3 << 20 : random.nextInt(i % 100 == 0 ? 200_000 : 300);
      byte[] bytes = new byte[size];
      random.nextBytes(bytes);
      payloads.add(ByteString.copyFrom(bytes));
    }
    return payloads;
  }

  private static void append(ManagedChannel channel, List<ByteString> payloads) throws Exception {
    BlockingClientCall<BatchAppendReq, BatchAppendResp> call =
        StreamsGrpc.newBlockingV2Stub(channel)
            .withDeadlineAfter(90, TimeUnit.SECONDS)
            .batchAppend();
    for (int i = 0; i < payloads.size(); i++) {
      UUID id = UUID.newBuilder().setString(new java.util.UUID(1, i).toString()).build();
      call.write(
          BatchAppendReq.newBuilder()
              .setCorrelationId(id)
              .setOptions(
                  BatchAppendReq.Options.newBuilder()
                      .setStreamIdentifier(STREAM)
                      .setAny(com.google.protobuf.Empty.getDefaultInstance()))
              .addProposedMessages(
                  BatchAppendReq.ProposedMessage.newBuilder()
                      .setId(id)
                      .putMetadata("type", "written")
                      .putMetadata("content-type", "application/octet-stream")
                      .setData(payloads.get(i)))
              .setIsFinal(true)
              .build());
    }
    for (int i = 0; i < payloads.size(); i++) {
      BatchAppendResp answer = call.read();
      assertThat(answer).isNotNull();
      assertThat(answer.hasSuccess()).as("%s", answer).isTrue();
    }
    call.halfClose();
  }

  private static ReadReq from(long revision, long count) {
    return ReadReq.newBuilder()
        .setOptions(
            ReadReq.Options.newBuilder()
                .setStream(
                    ReadReq.Options.StreamOptions.newBuilder()
                        .setStreamIdentifier(STREAM)
                        .setRevision(revision))
                .setCount(count)
                .setNoFilter(EMPTY)
                .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setStructured(EMPTY)))
        .build();
  }
}
