package dev.trimaran.raft.client;

import dev.trimaran.base.net.DnsChannels;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.raft.client.NodeConnection.Method;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A connection to one node over gRPC. */
final class GrpcConnection implements Transport {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  /** etcd and Trimaran accept a ping every five seconds, and gRPC's minimum is ten. */
  private static final long PING_SECONDS = 10;

  private static final Status NO_RESPONSE =
      Status.INTERNAL.withDescription("the server ended the call without a response");

  /**
   * Records whether an attempt was actually sent on an established connection. If it was not, the
   * request cannot have been executed and is safe to retry.
   *
   * <p>The gRPC status alone does not reveal this. A node that is still starting may accept a
   * connection and close it before any request is sent, and so may a proxy in front of a stopped
   * node. The resulting status is the same as for a connection that is lost in the middle of a
   * call.
   *
   * <p>This class also counts the input of the connection.
   */
  private final class Transmission extends ClientStreamTracer.Factory {

    private volatile boolean wasSent;

    @Override
    public ClientStreamTracer newClientStreamTracer(
        ClientStreamTracer.StreamInfo info, Metadata headers) {
      return new ClientStreamTracer() {
        @Override
        public void streamCreated(Attributes transport, Metadata sent) {
          wasSent = true;
        }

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
  }

  private final String address;
  private final Optional<Tls> tls;
  private final KvClientConfig config;
  private final boolean requiresLeader;
  private final ManagedChannel channel;
  private final AtomicLong received = new AtomicLong();

  GrpcConnection(String address, Optional<Tls> tls, KvClientConfig config, boolean requiresLeader) {
    this.address = address;
    this.tls = tls;
    this.config = config;
    this.requiresLeader = requiresLeader;
    ChannelCredentials credentials =
        tls.map(GrpcConnection::credentials).orElseGet(InsecureChannelCredentials::create);
    NettyChannelBuilder builder =
        DnsChannels.builder(address, credentials)
            .directExecutor()
            .disableRetry()
            .maxInboundMessageSize(config.maxMessageBytes());
    if (requiresLeader) {
      Metadata headers = new Metadata();
      headers.put(HAS_LEADER, "true");
      builder
          .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
          .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
          .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS);
    }
    channel = builder.build();
  }

  private static ChannelCredentials credentials(Tls tls) {
    return TlsChannelCredentials.newBuilder()
        .keyManager(tls.keyManager())
        .trustManager(tls.trustManager())
        .build();
  }

  @Override
  public <Q, R> void send(
      Method<Q, R> method, Q request, String token, long timeoutNanos, CompletableFuture<R> reply) {
    var transmission = new Transmission();
    CallOptions options =
        CallOptions.DEFAULT
            .withDeadlineAfter(timeoutNanos, TimeUnit.NANOSECONDS)
            .withStreamTracerFactory(transmission);
    ClientCalls.asyncUnaryCall(
        channel(token).newCall(method.descriptor(), options),
        request,
        new StreamObserver<>() {
          @Override
          public void onNext(R response) {
            reply.complete(response);
          }

          @Override
          public void onError(Throwable cause) {
            Status status = Status.fromThrowable(cause);
            boolean wasNotSent =
                status.getCode() == Status.Code.UNAVAILABLE && !transmission.wasSent;
            reply.completeExceptionally(failure(status, method.idempotent() || wasNotSent));
          }

          @Override
          public void onCompleted() {
            if (!reply.isDone()) {
              reply.completeExceptionally(failure(NO_RESPONSE, method.idempotent()));
            }
          }
        });
  }

  @Override
  public Runnable watch(WatchCreateRequest request, String token, WatchListener listener) {
    CallOptions options = CallOptions.DEFAULT.withStreamTracerFactory(new Transmission());
    StreamObserver<WatchRequest> requests =
        ClientCalls.asyncBidiStreamingCall(
            channel(token).newCall(WatchGrpc.getWatchMethod(), options),
            new StreamObserver<>() {
              @Override
              public void onNext(WatchResponse response) {
                listener.response(response);
              }

              @Override
              public void onError(Throwable cause) {
                listener.ended(failure(Status.fromThrowable(cause), true));
              }

              @Override
              public void onCompleted() {
                onError(
                    Status.UNAVAILABLE.withDescription("the server ended the watch").asException());
              }
            });
    requests.onNext(WatchRequest.newBuilder().setCreateRequest(request).build());
    return () -> requests.onError(Status.CANCELLED.asRuntimeException());
  }

  /**
   * Returns the channel. If the channel is waiting before its next connection attempt, this method
   * cancels the wait.
   *
   * @param token the token that calls on the channel carry, or {@link Tokens#NONE}
   */
  private Channel channel(String token) {
    // A resumed TLS session consults neither keys nor trust, so it would not notice changed files.
    tls.ifPresent(Tls::reloadIfDue);

    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
    if (token.isEmpty()) {
      return channel;
    }
    Metadata headers = new Metadata();
    headers.put(TOKEN, token);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /**
   * Converts the status of a failed attempt to an exception, and names the cause of a failed TLS
   * handshake.
   *
   * @param idempotent whether the attempt may be repeated even if it was executed
   */
  private KvException failure(Status status, boolean idempotent) {
    Throwable cause = status.getCause();
    if (tls.isEmpty() || cause == null || !GrpcFailures.isRejectedHandshake(cause)) {
      return GrpcFailures.of(status, idempotent);
    }
    String text =
        "the TLS handshake with "
            + address
            + " failed: "
            + tls.get().explainAsClient(cause).message();
    return GrpcFailures.of(Status.UNAVAILABLE.withDescription(text).withCause(cause), true);
  }

  @Override
  public long received() {
    return received.get();
  }

  @Override
  public Transport another() {
    return new GrpcConnection(address, tls, config, requiresLeader);
  }

  @Override
  public void idle() {
    channel.enterIdle();
  }

  @Override
  public void close() {
    try {
      channel.shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
