package dev.trimaran.server.metrics;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the gRPC calls to the event store, using KurrentDB's metric names, and times the appends.
 */
final class KurrentCalls extends ServerStreamTracer.Factory {

  private final LongAdder started = new LongAdder();
  private final LongAdder ended = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final LongAdder unimplemented = new LongAdder();

  private final LongAdder appends = new LongAdder();
  private final LongAdder failedAppends = new LongAdder();
  private final LongAdder appendNanos = new LongAdder();
  private final LatencyCounts.Recorder appendLatency = new LatencyCounts.Recorder();
  private final LongAdder batches = new LongAdder();

  private final ServerStreamTracer tracer = new Call();

  /** A {@code BatchAppend} call stays open, and sends one response for each append. */
  private final ServerStreamTracer batchTracer =
      new Call() {
        @Override
        public void outboundMessage(int number) {
          batches.increment();
        }
      };

  private class Call extends ServerStreamTracer {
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
  }

  private final class Append extends Call {
    private final long startNanos = System.nanoTime();

    @Override
    public void streamClosed(Status status) {
      super.streamClosed(status);
      appends.increment();
      long nanos = System.nanoTime() - startNanos;
      appendNanos.add(nanos);
      appendLatency.add(nanos);
      if (RequestCounts.FAILURES.contains(status.getCode())) {
        failedAppends.increment();
      }
    }
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
    started.increment();
    if (fullMethodName.contains("/Append")) {
      return new Append();
    }
    return fullMethodName.endsWith("/BatchAppend") ? batchTracer : tracer;
  }

  RequestCounts appends() {
    long errors = failedAppends.sum();
    long timed = appends.sum();
    return new RequestCounts(
        timed + batches.sum(), errors, timed, appendNanos.sum() / 1000, appendLatency.counts());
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
