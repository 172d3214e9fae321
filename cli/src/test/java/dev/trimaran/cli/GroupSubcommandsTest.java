package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.CreateResp;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.ReplayParkedReq;
import dev.trimaran.events.client.persistent.ReplayParkedResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.io.loopback.FreePorts;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the requests that the subcommands for persistent subscriptions send. */
class GroupSubcommandsTest {

  /** A stream of parked messages whose first seven messages have been removed. */
  private static final class Streams extends StreamsGrpc.StreamsImplBase {
    @Override
    public void read(ReadReq request, StreamObserver<ReadResp> answer) {
      assertThat(request.getOptions().getStream().getStreamIdentifier().getStreamName())
          .isEqualTo(ByteString.copyFromUtf8("$persistentsubscription-order-1::mail-parked"));
      var parked = ReadResp.ReadEvent.RecordedEvent.newBuilder().setStreamRevision(7);
      answer.onNext(
          ReadResp.newBuilder()
              .setEvent(
                  ReadResp.ReadEvent.newBuilder()
                      .setLink(parked)
                      .setEvent(ReadResp.ReadEvent.RecordedEvent.newBuilder().setStreamRevision(2)))
              .build());
      answer.onCompleted();
    }
  }

  private final class Groups extends PersistentSubscriptionsGrpc.PersistentSubscriptionsImplBase {
    @Override
    public void create(CreateReq request, StreamObserver<CreateResp> answer) {
      created.add(request.getOptions());
      answer.onNext(CreateResp.getDefaultInstance());
      answer.onCompleted();
    }

    @Override
    public void replayParked(ReplayParkedReq request, StreamObserver<ReplayParkedResp> answer) {
      replays.add(request.getOptions());
      answer.onNext(ReplayParkedResp.getDefaultInstance());
      answer.onCompleted();
    }
  }

  private final List<CreateReq.Options> created = new ArrayList<>();
  private final List<ReplayParkedReq.Options> replays = new ArrayList<>();
  private final Server node =
      NettyServerBuilder.forAddress(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()))
          .addService(new Streams())
          .addService(new Groups())
          .build();

  @BeforeEach
  void start() throws IOException {
    node.start();
  }

  @AfterEach
  void stop() {
    node.shutdownNow();
  }

  private int run(String subcommand, String... options) {
    String line = "sub " + subcommand + " order-1 mail --endpoints 127.0.0.1:" + node.getPort();
    return Invocation.of(line + " --timeout 30 " + String.join(" ", options)).exit();
  }

  @Test
  void theReplayLimitCountsFromTheOldestRemainingParkedMessage() {
    assertThat(run("replay", "--max", "3")).isZero();
    assertThat(run("replay")).isZero();
    assertThat(replays.getFirst().getStopAt()).isEqualTo(10);
    assertThat(replays.getLast().hasNoLimit()).isTrue();
  }

  @Test
  void createPassesResolveLinksAndTheStartPositionToTheServer() {
    assertThat(run("create")).isZero();
    assertThat(run("create", "--resolve-links", "--from", "start")).isZero();
    assertThat(created.getFirst().getSettings().getResolveLinks()).isFalse();
    assertThat(created.getLast().getSettings().getResolveLinks()).isTrue();
    assertThat(created.getLast().getStream().hasStart()).isTrue();
  }
}
