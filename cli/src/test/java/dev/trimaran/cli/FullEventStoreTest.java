package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.io.loopback.FreePorts;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** Runs the CLI against a node that is reachable but rejects writes. */
class FullEventStoreTest {

  private static final class Streams extends StreamsGrpc.StreamsImplBase {
    @Override
    public StreamObserver<AppendReq> append(StreamObserver<AppendResp> responses) {
      responses.onError(
          Status.UNAVAILABLE.withDescription("the disk is nearly full").asRuntimeException());
      return new StreamObserver<>() {
        @Override
        public void onNext(AppendReq request) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
      };
    }
  }

  @Test
  void reportsAFullDiskEvenIfAnotherEndpointIsUnreachable() throws IOException {
    Server node =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()))
            .addService(new Streams())
            .build()
            .start();
    try {
      String endpoints = "127.0.0.1:" + node.getPort() + ",127.0.0.1:" + FreePorts.pick();
      Invocation append =
          Invocation.of("stream append s T {} --timeout 30 --endpoints " + endpoints);
      assertThat(append.exit()).isEqualTo(1);
      assertThat(append.failure())
          .contains("the disk is nearly full")
          .doesNotContain("TLS", "cannot reach");
    } finally {
      node.shutdownNow();
    }
  }
}
