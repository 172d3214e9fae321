package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.monitoring.MonitoringGrpc;
import dev.trimaran.events.client.monitoring.StatsReq;
import dev.trimaran.events.client.monitoring.StatsResp;
import io.grpc.Context;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the call that streams statistics periodically. */
final class MonitoringServiceTest {

  @TempDir private Path directory;

  @Test
  void cancelingAStatsCallStopsItsThread() throws IOException, InterruptedException {
    try (var node = new ApiFixture(directory);
        Context.CancellableContext call = Context.current().withCancellation()) {
      var answers = new Answers<StatsResp>();
      long rarely = Duration.ofDays(1).toMillis();
      call.run(() ->
          MonitoringGrpc.newStub(node.channel)
              .stats(StatsReq.newBuilder().setRefreshTimePeriodInMs(rarely).build(), answers));
      assertThat(answers.next().getStatsMap()).containsKey("es-nextPosition");
      call.cancel(null);
      assertThat(answers.failureCode()).isEqualTo(Status.Code.CANCELLED);
      Thread sender = Objects.requireNonNull(node.sender);
      assertThat(sender.join(Duration.ofSeconds(60))).as("its thread ends").isTrue();
    }
  }
}
