package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.protocol.text.Decimals;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.listener.Traffic;
import org.jspecify.annotations.Nullable;

/** Supplies the {@code INFO} fields that describe client connections and network traffic. */
final class SocketInfo {

  /** The number of seconds over which the largest buffer sizes are tracked, as in Redis. */
  private static final int RECENT_SECONDS = 8;

  /** A sample of the counters. */
  private record Counts(
      long commands,
      long bytesIn,
      long bytesOut,
      long reads,
      long writes,
      long rejected,
      long queries,
      long outputs,
      long evicted) {

    static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0, 0, 0, 0);
  }

  private final CacheListener listener;
  private final long[] inputs = new long[RECENT_SECONDS];
  private final long[] outputs = new long[RECENT_SECONDS];
  private Counts base = Counts.NONE;
  private Counts last = Counts.NONE;
  private long lastNanos;
  private double seconds = 1;
  private Counts previous = Counts.NONE;
  private int second;

  SocketInfo(CacheListener listener) {
    this.listener = listener;
    lastNanos = System.nanoTime();
  }

  private Counts counts(long commands) {
    Traffic traffic = listener.traffic();
    return new Counts(
        commands,
        traffic.bytesIn(),
        traffic.bytesOut(),
        traffic.reads(),
        traffic.writes(),
        listener.rejected(),
        traffic.queryLimitDisconnects(),
        traffic.outputLimitDisconnects(),
        traffic.evictedClients());
  }

  /** Updates the per-second rates. Must be called once per second. */
  void second(long commands) {
    long now = System.nanoTime();
    seconds = Math.max(1, now - lastNanos) / 1e9;
    lastNanos = now;
    previous = last;
    last = counts(commands);
    second = (second + 1) % RECENT_SECONDS;
    inputs[second] = 0;
    outputs[second] = 0;
    for (Connection connection : listener.connections()) {
      inputs[second] = Math.max(inputs[second], connection.queryBytes());
      outputs[second] = Math.max(outputs[second], connection.outputBytes());
    }
  }

  void reset() {
    base = counts(0);
  }

  @Nullable String info(String field) {
    Counts now = counts(0);
    return switch (field) {
      case "multiplexing_api" -> listener.transportName();
      case "tcp_port" -> listener.port() == 0 ? null : Integer.toString(listener.port());
      case "client_recent_max_input_buffer" -> largest(inputs);
      case "client_recent_max_output_buffer" -> largest(outputs);
      case "instantaneous_ops_per_sec" ->
          Long.toString(Math.round((last.commands() - previous.commands()) / seconds));
      case "instantaneous_input_kbps" -> rate(last.bytesIn() - previous.bytesIn());
      case "instantaneous_output_kbps" -> rate(last.bytesOut() - previous.bytesOut());
      case "total_net_input_bytes" -> Long.toString(now.bytesIn() - base.bytesIn());
      case "total_net_output_bytes" -> Long.toString(now.bytesOut() - base.bytesOut());
      case "total_reads_processed" -> Long.toString(now.reads() - base.reads());
      case "total_writes_processed" -> Long.toString(now.writes() - base.writes());
      case "rejected_connections" -> Long.toString(now.rejected() - base.rejected());
      case "client_query_buffer_limit_disconnections" ->
          Long.toString(now.queries() - base.queries());
      case "client_output_buffer_limit_disconnections" ->
          Long.toString(now.outputs() - base.outputs());
      case "evicted_clients" -> Long.toString(now.evicted() - base.evicted());
      default -> null;
    };
  }

  private String rate(long bytes) {
    return Decimals.statistic(bytes / 1024.0 / seconds, 2);
  }

  private static String largest(long[] recent) {
    long max = 0;
    for (long each : recent) {
      max = Math.max(max, each);
    }
    return Long.toString(max);
  }
}
