package dev.trimaran.server.metrics;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the gRPC calls to the event store, using KurrentDB's metric names. All calls share one
 * tracer.
 */
final class KurrentCalls extends ServerStreamTracer.Factory {

  private final LongAdder started = new LongAdder();
  private final LongAdder ended = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final LongAdder unimplemented = new LongAdder();

  private final ServerStreamTracer tracer =
      new ServerStreamTracer() {
        @Override
        public void streamClosed(Status status) {
          ended.increment();
          if (!status.isOk()) {
            failed.increment();
          }
          if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            unimplemented.increment();
          }
        }
      };

  @Override
  public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
    started.increment();
    return tracer;
  }

  void addTo(Samples samples) {
    // Read the finished calls before the started calls, so that their difference is never negative.
    long finished = ended.sum();
    long all = started.sum();
    samples.gauge("current_incoming_grpc_calls", "Calls in progress.", all - finished);
    String help = "Incoming gRPC calls: total, failed and unimplemented.";
    samples.counter("incoming_grpc_calls", help, all, "kind", "total");
    samples.counter("incoming_grpc_calls", help, failed.sum(), "kind", "failed");
    samples.counter("incoming_grpc_calls", help, unimplemented.sum(), "kind", "unimplemented");
  }
}
