package dev.trimaran.raft.client;

import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthenticateRequest;
import dev.trimaran.raft.client.etcd.AuthenticateResponse;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A server with one user, which checks tokens and reports errors as etcd does. */
final class LoginServer implements AutoCloseable {

  static final String PASSWORD = "hush";
  static final long REVISION = 7;

  private static final Context.Key<String> TOKEN = Context.key("token");

  /** A watch that the server has accepted. */
  record OpenWatch(long startRevision, StreamObserver<WatchResponse> responses) {}

  final AtomicInteger logins = new AtomicInteger();
  final AtomicInteger appliedPuts = new AtomicInteger();
  final AtomicInteger receivedPuts = new AtomicInteger();
  final BlockingQueue<OpenWatch> watches = new LinkedBlockingQueue<>();

  /** The errors with which to answer the next writes that have a valid token. */
  final Queue<Status> putErrors = new ConcurrentLinkedQueue<>();

  volatile boolean isAuthEnabled = true;
  volatile boolean allowsWatches = true;

  private final AtomicInteger tokenGeneration = new AtomicInteger();
  private final Server server;

  LoginServer(ServerCredentials transport) throws IOException {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0), transport)
            .directExecutor()
            .addService(new Logins())
            .addService(new Writes())
            .addService(new Watches())
            .intercept(new TokenReader())
            .build()
            .start();
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  void expireTokens() {
    tokenGeneration.incrementAndGet();
  }

  static WatchResponse denial() {
    return WatchResponse.newBuilder()
        .setCanceled(true)
        .setCancelReason("rpc error: code = PermissionDenied desc = etcdserver: permission denied")
        .build();
  }

  private Status check(String token) {
    if (!isAuthEnabled || token.equals("token" + tokenGeneration)) {
      return Status.OK;
    }
    return token.isEmpty()
        ? Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty")
        : Status.UNAUTHENTICATED.withDescription("etcdserver: invalid auth token");
  }

  private static <R> void reply(StreamObserver<R> responses, Status status, R success) {
    if (status.isOk()) {
      responses.onNext(success);
      responses.onCompleted();
    } else {
      responses.onError(status.asException());
    }
  }

  private static final class TokenReader implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      String token = headers.get(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER));
      Context context = Context.current().withValue(TOKEN, Objects.requireNonNullElse(token, ""));
      return Contexts.interceptCall(context, call, headers, next);
    }
  }

  private final class Logins extends AuthGrpc.AuthImplBase {
    @Override
    public void authenticate(
        AuthenticateRequest request, StreamObserver<AuthenticateResponse> out) {
      logins.incrementAndGet();
      Status status = Status.OK;
      if (!isAuthEnabled) {
        status =
            Status.FAILED_PRECONDITION.withDescription("etcdserver: authentication is not enabled");
      } else if (!request.getPassword().equals(PASSWORD)) {
        status =
            Status.INVALID_ARGUMENT.withDescription(
                "etcdserver: authentication failed, invalid user ID or password");
      }
      reply(
          out,
          status,
          AuthenticateResponse.newBuilder().setToken("token" + tokenGeneration).build());
    }
  }

  private final class Writes extends KVGrpc.KVImplBase {
    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> responses) {
      receivedPuts.incrementAndGet();
      Status status = check(TOKEN.get());
      if (status.isOk()) {
        status = Objects.requireNonNullElse(putErrors.poll(), Status.OK);
      }
      appliedPuts.addAndGet(status.isOk() ? 1 : 0);
      reply(responses, status, PutResponse.getDefaultInstance());
    }
  }

  private final class Watches extends WatchGrpc.WatchImplBase {
    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
      String token = TOKEN.get();
      return new StreamObserver<>() {
        @Override
        public void onNext(WatchRequest request) {
          if (!check(token).isOk() || !allowsWatches) {
            responses.onNext(denial().toBuilder().setCreated(true).build());
            return;
          }
          var header = ResponseHeader.newBuilder().setRevision(REVISION);
          responses.onNext(WatchResponse.newBuilder().setCreated(true).setHeader(header).build());
          watches.add(new OpenWatch(request.getCreateRequest().getStartRevision(), responses));
        }

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onCompleted() {}
      };
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
