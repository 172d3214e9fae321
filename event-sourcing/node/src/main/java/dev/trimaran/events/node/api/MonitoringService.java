package dev.trimaran.events.node.api;

import dev.trimaran.events.client.monitoring.MonitoringGrpc;
import dev.trimaran.events.client.monitoring.StatsReq;
import dev.trimaran.events.client.monitoring.StatsResp;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.reply.FlowControlledSender;
import dev.trimaran.events.node.api.reply.Replies;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/** Sends the node's statistics periodically. */
final class MonitoringService extends MonitoringGrpc.MonitoringImplBase {

  private static final Duration MIN_PERIOD = Duration.ofMillis(100);

  private final EventServices services;
  private final Supplier<Map<String, String>> extraStatistics;

  MonitoringService(EventServices services, Supplier<Map<String, String>> extraStatistics) {
    this.services = services;
    this.extraStatistics = extraStatistics;
  }

  @Override
  public void stats(StatsReq request, StreamObserver<StatsResp> observer) {
    var out = new FlowControlledSender<StatsResp>((ServerCallStreamObserver<StatsResp>) observer);
    long millis = request.getRefreshTimePeriodInMs();
    if (millis < MIN_PERIOD.toMillis()) {
      observer.onError(
          Failures.invalid("the refresh period must be at least " + MIN_PERIOD.toMillis() + " ms"));
      return;
    }
    Replies.inBackground(() -> run(out, millis));
  }

  private void run(FlowControlledSender<StatsResp> out, long millis) {
    try {
      while (!out.isCancelled()) {
        out.send(statistics());
        out.pause(Duration.ofMillis(millis));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      out.fail(Failures.of(e));
    }
  }

  private StatsResp statistics() {
    Runtime runtime = Runtime.getRuntime();
    return StatsResp.newBuilder()
        .putStats("es-nextPosition", Long.toString(services.reader().nextPosition()))
        .putStats("proc-heap-used", Long.toString(runtime.totalMemory() - runtime.freeMemory()))
        .putStats("proc-heap-max", Long.toString(runtime.maxMemory()))
        .putStats("sys-processors", Integer.toString(runtime.availableProcessors()))
        .putAllStats(extraStatistics.get())
        .build();
  }
}
