package dev.trimaran.events.toolkit.remote;

import com.google.protobuf.MessageLite;
import dev.trimaran.base.connection.ConnectionMonitor;
import dev.trimaran.base.connection.Replaceable;
import dev.trimaran.events.client.log.AwaitEventsRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Moves to a new channel when a {@link ConnectionMonitor} finds the current one silent. The calls
 * in progress then end as after any lost connection, and {@link RetryingCalls} repeats them.
 */
final class MonitoredChannel extends ManagedChannel {
  private final ConnectionMonitor<Connection> monitor;

  MonitoredChannel(Supplier<ManagedChannel> channels, RemoteConfig config) {
    monitor =
        new ConnectionMonitor<>(
            new Connection(channels),
            config.timeout(),
            config.attemptTimeout(),
            (tick, nanos) ->
                CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(tick));
  }

  @Override
  public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
    var use = monitor.use(method.equals(EventLogGrpc.getAwaitEventsMethod()), Connection::close);
    return new SimpleForwardingClientCall<>(use.connection().newCall(method, options)) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                use.end();
                super.onClose(status, trailers);
              }
            },
            headers);
      }

      @Override
      public void sendMessage(Q request) {
        use.setRequestBytes(((MessageLite) request).getSerializedSize());
        super.sendMessage(request);
      }
    };
  }

  private ManagedChannel current() {
    return monitor.current().channel;
  }

  @Override
  public String authority() {
    return current().authority();
  }

  @Override
  public ConnectivityState getState(boolean requestConnection) {
    return current().getState(requestConnection);
  }

  @Override
  public void resetConnectBackoff() {
    current().resetConnectBackoff();
  }

  @Override
  public ManagedChannel shutdown() {
    return shutdownNow();
  }

  @Override
  public ManagedChannel shutdownNow() {
    monitor.close();
    return this;
  }

  @Override
  public boolean isShutdown() {
    return current().isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return current().isTerminated();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return current().awaitTermination(timeout, unit);
  }

  private static final class Connection extends ClientStreamTracer.Factory
      implements Replaceable<Connection> {
    private final Supplier<ManagedChannel> channels;
    private final ManagedChannel channel;
    private final AtomicLong received = new AtomicLong();

    Connection(Supplier<ManagedChannel> channels) {
      this.channels = channels;
      this.channel = channels.get();
    }

    <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
      return channel.newCall(method, options.withStreamTracerFactory(this));
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(
        ClientStreamTracer.StreamInfo info, Metadata headers) {
      return new ClientStreamTracer() {
        @Override
        public void inboundWireSize(long bytes) {
          received.addAndGet(bytes);
        }

        @Override
        public void inboundTrailers(Metadata trailers) {
          received.incrementAndGet();
        }
      };
    }

    @Override
    public long received() {
      return received.get();
    }

    /**
     * Calls gRPC's health check with an empty message, because servers limit the rate of HTTP/2
     * pings. The error of a node without that service is a response too.
     */
    @Override
    public void ping() {
      var check =
          EventLogGrpc.getAwaitEventsMethod().toBuilder()
              .setFullMethodName("grpc.health.v1.Health/Check")
              .build();
      var _ =
          ClientCalls.futureUnaryCall(
              newCall(check, CallOptions.DEFAULT.withDeadlineAfter(10, TimeUnit.SECONDS)),
              AwaitEventsRequest.getDefaultInstance());
    }

    @Override
    public Connection another() {
      return new Connection(channels);
    }

    @Override
    public void close() {
      channel.shutdownNow();
    }
  }
}
