package dev.trimaran.chaos.process.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.events.client.gossip.ClusterInfo;
import dev.trimaran.events.client.gossip.EndPoint;
import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.gossip.MemberInfo;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.client.shared.Empty;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class CompetingConsumerTest {

  private static final int CALLS = 11;

  /** The start time of each call. */
  private final BlockingQueue<Long> calls = new LinkedBlockingQueue<>();

  /** A gossip service that reports its own node as the leader. */
  private static final class Gossip extends GossipGrpc.GossipImplBase {

    private int port;

    @Override
    public void read(Empty request, StreamObserver<ClusterInfo> answer) {
      answer.onNext(
          ClusterInfo.newBuilder()
              .addMembers(
                  MemberInfo.newBuilder()
                      .setIsAlive(true)
                      .setState(MemberInfo.VNodeState.Leader)
                      .setHttpEndPoint(EndPoint.newBuilder().setAddress("127.0.0.1").setPort(port)))
              .build());
      answer.onCompleted();
    }
  }

  /** A subscription service on which no consumer group exists. */
  private final class NoGroups extends PersistentSubscriptionsGrpc.PersistentSubscriptionsImplBase {

    @Override
    public StreamObserver<ReadReq> read(StreamObserver<ReadResp> answer) {
      calls.add(System.nanoTime());
      answer.onError(Status.NOT_FOUND.asRuntimeException());
      return new StreamObserver<>() {
        @Override
        public void onNext(ReadReq request) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
      };
    }
  }

  @Test
  void backsOffBeforeResubscribingToAMissingGroup() throws Exception {
    var gossip = new Gossip();
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    Server server =
        NettyServerBuilder.forAddress(loopback)
            .addService(gossip)
            .addService(new NoGroups())
            .build()
            .start();
    gossip.port = server.getPort();
    var connection =
        new Connection(
            () -> List.of("127.0.0.1:" + gossip.port),
            () -> Connector.CLEAR_TEXT,
            Connection.Preference.LEADER);
    Thread consumer =
        Thread.ofVirtual()
            .start(new CompetingConsumer(connection, new ConsumerReplies(new SplittableRandom(1))));
    try {
      long last = calls.take();
      long shortest = Long.MAX_VALUE;
      for (int i = 1; i < CALLS; i++) {
        long next = calls.take();
        shortest = Math.min(shortest, next - last);
        last = next;
      }
      assertThat(Duration.ofNanos(shortest))
          .isGreaterThanOrEqualTo(Duration.ofMillis(Connection.RETRY_MILLIS));
    } finally {
      connection.close();
      consumer.join();
      server.shutdownNow().awaitTermination();
    }
  }
}
