package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import dev.trimaran.events.client.monitoring.MonitoringGrpc;
import dev.trimaran.events.client.monitoring.StatsReq;
import dev.trimaran.events.client.monitoring.StatsResp;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.ScavengeResp;
import dev.trimaran.events.client.operations.StartScavengeReq;
import dev.trimaran.io.loopback.FreePorts;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A scavenge of two nodes, one of which is down. */
class ScavengeCommandTest {

  private static final String ID = "the-id";

  private static final class Operations extends OperationsGrpc.OperationsImplBase {
    @Override
    public void startScavenge(StartScavengeReq request, StreamObserver<ScavengeResp> answer) {
      answer.onNext(ScavengeResp.newBuilder().setScavengeId(ID).build());
      answer.onCompleted();
    }
  }

  private static final class Monitoring extends MonitoringGrpc.MonitoringImplBase {
    @Override
    public void stats(StatsReq request, StreamObserver<StatsResp> answer) {
      answer.onNext(
          StatsResp.newBuilder()
              .putStats("es-scavenge-id", ID)
              .putStats("es-scavenge-state", "completed")
              .putStats("es-scavenge-savedBytes", "2500000")
              .build());
    }
  }

  private final Server node =
      NettyServerBuilder.forAddress(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()))
          .addService(new Operations())
          .addService(new Monitoring())
          .build();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @BeforeEach
  void start() throws IOException {
    node.start();
  }

  @AfterEach
  void stop() {
    node.shutdownNow();
  }

  private int scavenge(String endpoints, String format) {
    var printed = new PrintStream(out, true, UTF_8);
    var console = new Console(InputStream.nullInputStream(), printed, printed, false);
    return new Cli(console)
        .run("stream", "scavenge", "--endpoints", endpoints, "--timeout", "30", "-o", format);
  }

  @Test
  void reportsAnUnreachableNodeAndScavengesTheReachableNode() {
    String here = "127.0.0.1:" + node.getPort();
    String down = "127.0.0.1:" + FreePorts.pick();
    assertThat(scavenge(here + "," + down, "table")).isZero();
    assertThat(out.toString(UTF_8))
        .contains(here + ": completed, 2.5 MB reclaimed")
        .contains(down + ": cannot be reached; it will run the scavenge when it is back");
    assertThat(scavenge(down + "," + here, "json")).isZero();
    assertThat(out.toString(UTF_8)).contains("\"state\":\"unreachable\"");
  }

  @Test
  void exitsWithCode3IfNoNodeIsReachable() {
    assertThat(scavenge("127.0.0.1:" + FreePorts.pick(), "table")).isEqualTo(3);
  }
}
