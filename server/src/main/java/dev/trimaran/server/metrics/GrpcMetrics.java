package dev.trimaran.server.metrics;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the calls to a gRPC server, using the same metric names as gRPC servers written in Go. */
public final class GrpcMetrics extends ServerStreamTracer.Factory implements MultiCollector {

  /**
   * The tracer for calls to methods that the server does not have. These calls are not counted,
   * because clients could otherwise create an unlimited number of metric labels.
   */
  private static final ServerStreamTracer UNKNOWN = new ServerStreamTracer() {};

  /** The description that gRPC's transport gives to the calls of a closed connection. */
  private static final String CONNECTION_CLOSED = "connection terminated for unknown reason";

  private static final long[] BOUNDS_MICROS = {
    5_000,
    10_000,
    25_000,
    50_000,
    100_000,
    250_000,
    500_000,
    1_000_000,
    2_500_000,
    5_000_000,
    10_000_000
  };

  private final Map<String, Method> methods = new HashMap<>();

  private final LongAdder receivedBytes = new LongAdder();
  private final LongAdder sentBytes = new LongAdder();

  /** Creates counters for the methods of the given services. */
  public GrpcMetrics(List<ServerServiceDefinition> services) {
    for (ServerServiceDefinition service : services) {
      service
          .getMethods()
          .forEach(method -> {
            MethodDescriptor<?, ?> descriptor = method.getMethodDescriptor();
            methods.put(descriptor.getFullMethodName(), new Method(descriptor));
          });
    }
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
    Method method = methods.get(fullMethodName);
    if (method == null) {
      return UNKNOWN;
    }
    method.started.increment();
    return new Call(method, System.nanoTime());
  }

  /** The metrics of one method. */
  private final class Method {

    private final String[] labels;
    private final DurationHistogram durations = new DurationHistogram(BOUNDS_MICROS);
    private final LatencyCounts.Recorder latency = new LatencyCounts.Recorder();
    private final LongAdder started = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final LongAdder[] handled = new LongAdder[Status.Code.values().length];

    Method(MethodDescriptor<?, ?> method) {
      labels =
          new String[] {
            "grpc_method", Objects.requireNonNull(method.getBareMethodName()),
            "grpc_service", Objects.requireNonNull(method.getServiceName()),
            "grpc_type", type(method.getType())
          };
      Arrays.setAll(handled, _ -> new LongAdder());
    }

    RequestCounts completedCalls() {
      long errors =
          RequestCounts.FAILURES.stream().mapToLong(code -> handled[code.value()].sum()).sum();
      long calls = Arrays.stream(handled).mapToLong(LongAdder::sum).sum();
      return new RequestCounts(calls, errors, calls, durations.sumMicros(), latency.counts());
    }
  }

  private final class Call extends ServerStreamTracer {

    private final Method method;
    private final long startNanos;

    Call(Method method, long startNanos) {
      this.method = method;
      this.startNanos = startNanos;
    }

    @Override
    public void inboundMessage(int number) {
      method.received.increment();
    }

    @Override
    public void outboundMessage(int number) {
      method.sent.increment();
    }

    @Override
    public void inboundWireSize(long bytes) {
      receivedBytes.add(bytes);
    }

    @Override
    public void outboundWireSize(long bytes) {
      sentBytes.add(bytes);
    }

    @Override
    public void streamClosed(Status status) {
      method.handled[reportedCode(status).value()].increment();
      long nanos = System.nanoTime() - startNanos;
      method.durations.add(nanos);
      method.latency.add(nanos);
    }
  }

  /**
   * Returns Canceled, as Go does, for a call that ended because its client disconnected. gRPC for
   * Java reports Unavailable, which etcd's alerts count as a failure of the server.
   */
  private static Status.Code reportedCode(Status status) {
    boolean isDisconnect =
        status.getCode() == Status.Code.UNAVAILABLE
            && (status.getCause() instanceof IOException
                || CONNECTION_CLOSED.equals(status.getDescription()));
    return isDisconnect ? Status.Code.CANCELLED : status.getCode();
  }

  private static String type(MethodDescriptor.MethodType type) {
    return switch (type) {
      case UNARY -> "unary";
      case CLIENT_STREAMING -> "client_stream";
      case SERVER_STREAMING -> "server_stream";
      case BIDI_STREAMING -> "bidi_stream";
      case UNKNOWN -> "unknown";
    };
  }

  /** Returns the totals of the completed calls to one service, such as {@code etcdserverpb.KV}. */
  public RequestCounts completedCalls(String service) {
    RequestCounts sum = RequestCounts.NONE;
    for (Map.Entry<String, Method> each : methods.entrySet()) {
      if (service.equals(MethodDescriptor.extractFullServiceName(each.getKey()))) {
        sum = sum.plus(each.getValue().completedCalls());
      }
    }
    return sum;
  }

  @Override
  public MetricSnapshots collect() {
    Samples samples = new Samples("grpc_server_");
    methods.values().forEach(method -> add(samples, method));
    Samples network = samples.withPrefix("etcd_network_client_grpc_");
    network.counter(
        "received_bytes", "Bytes of messages received from clients.", receivedBytes.sum());
    network.counter("sent_bytes", "Bytes of messages sent to clients.", sentBytes.sum());
    return samples.all();
  }

  private static void add(Samples samples, Method method) {
    String[] labels = method.labels;
    samples.counter("started", "Calls started.", method.started.sum(), labels);
    samples.counter("msg_received", "Messages received in calls.", method.received.sum(), labels);
    samples.counter("msg_sent", "Messages sent in calls.", method.sent.sum(), labels);
    for (Status.Code code : Status.Code.values()) {
      samples.counter(
          "handled",
          "Calls completed, whether they succeeded or failed.",
          method.handled[code.value()].sum(),
          Stream.concat(Stream.of("grpc_code", goName(code)), Stream.of(labels))
              .toArray(String[]::new));
    }
    if (method.started.sum() > 0) {
      String help = "Time from the start of a call to its end, in seconds.";
      samples.histogram("handling_seconds", help, method.durations.buckets(), labels);
    }
  }

  /** Returns Go's name for a status code, such as NotFound for {@code NOT_FOUND}. */
  private static String goName(Status.Code code) {
    return switch (code) {
      case OK -> "OK";
      case CANCELLED -> "Canceled";
      default ->
          Arrays.stream(code.name().split("_"))
              .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
              .collect(Collectors.joining());
    };
  }
}
