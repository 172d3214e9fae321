package dev.trimaran.events.node.access;

import com.google.protobuf.MessageLite;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.node.api.call.ReadPermission;
import dev.trimaran.events.node.api.call.WritePermission;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.reply.Replies;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates every call, and checks the permissions that each message requires before the
 * service receives the message. Because the checks are made here, no service can omit one. If the
 * caller does not have a required permission, the call is closed.
 *
 * <p>Subscriptions and batch appends stay open as long as their application runs, so their caller's
 * account and permissions are checked again every second.
 *
 * <p>After startup, the interceptor admits no call until the node has applied all committed log
 * entries. The interceptor can block, so each call needs its own thread.
 */
final class AccessInterceptor implements ServerInterceptor {

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** Services that clients may call without authentication. */
  private static final Set<String> PUBLIC_SERVICES =
      Set.of(
          "event_store.client.gossip.Gossip", "event_store.client.server_features.ServerFeatures");

  private static final Executor NEXT_CHECK =
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Replies::inBackground);

  private final StartupBarrier startupBarrier;
  private final Authenticator authenticator;
  private final AccessRules rules;

  /**
   * Rejects remote callers while the default password is in use. Null if that protection is
   * disabled.
   */
  private final @Nullable DefaultPassword defaultPassword;

  AccessInterceptor(
      StartupBarrier startupBarrier,
      Authenticator authenticator,
      AccessRules rules,
      @Nullable DefaultPassword defaultPassword) {
    this.startupBarrier = startupBarrier;
    this.authenticator = authenticator;
    this.rules = rules;
    this.defaultPassword = defaultPassword;
  }

  /**
   * Returns whether an {@code authorization} header contains valid credentials. After startup,
   * returns false until the node has applied all committed log entries.
   */
  boolean isAuthenticated(String authorization) {
    if (authorization.isEmpty()) {
      return false;
    }
    try {
      startupBarrier.await();
      if (defaultPassword != null && defaultPassword.isPresentedBy(authorization)) {
        return false;
      }
      return authenticator.identify(authorization).login() != null;
    } catch (StatusRuntimeException e) {
      return false;
    }
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    String service = String.valueOf(call.getMethodDescriptor().getServiceName());
    if (PUBLIC_SERVICES.contains(service)) {
      return next.startCall(call, headers);
    }
    Identity identity;
    try {
      startupBarrier.await();
      if (defaultPassword != null) {
        SocketAddress remoteAddress = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        SocketAddress localAddress = call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR);
        defaultPassword.check(remoteAddress, localAddress, headers.get(AUTHORIZATION));
      }
      identity = authenticator.identify(headers.get(AUTHORIZATION));
    } catch (StatusRuntimeException e) {
      call.close(e.getStatus(), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    Context context =
        identity
            .attachTo(Context.current())
            .withValue(ReadPermission.KEY, stream -> rules.mayRead(identity, stream))
            .withValue(WritePermission.KEY, stream -> writeDenial(identity, stream));
    AbortableCall<Q, R> abortable = new AbortableCall<>(call);
    ServerCall.Listener<Q> listener = Contexts.interceptCall(context, abortable, headers, next);
    return new CheckingListener<>(abortable, listener, service, identity);
  }

  /**
   * Returns the reason why the caller may not write to a stream, or an empty string if the write is
   * allowed.
   */
  private String writeDenial(Identity identity, String stream) throws IOException {
    return rules.mayWrite(identity, stream) ? "" : identity.name() + " may not write to " + stream;
  }

  /** Forwards a message only if its sender has the required permissions. */
  private final class CheckingListener<Q>
      extends ForwardingServerCallListener.SimpleForwardingServerCallListener<Q> {

    private final AbortableCall<Q, ?> call;
    private final String service;
    private final Identity identity;
    private boolean hasMessage;

    /** Whether the service has been notified that the call is over. */
    private volatile boolean closed;

    CheckingListener(
        AbortableCall<Q, ?> call,
        ServerCall.Listener<Q> listener,
        String service,
        Identity identity) {
      super(listener);
      this.call = call;
      this.service = service;
      this.identity = identity;
    }

    @Override
    public void onMessage(Q message) {
      if (call.isAborted()) {
        return;
      }
      List<RequiredPermission> required = RequiredPermission.of(service, (MessageLite) message);
      try {
        required.forEach(this::check);
      } catch (StatusRuntimeException e) {
        closed = true;
        call.abort(e);
        super.onCancel();
        return;
      }
      if (!hasMessage && staysOpen(message)) {
        NEXT_CHECK.execute(() -> checkAgain(required));
      }
      hasMessage = true;
      super.onMessage(message);
    }

    private boolean staysOpen(Q first) {
      return first instanceof ReadReq read
          ? read.getOptions().hasSubscription()
          : !call.getMethodDescriptor().getType().serverSendsOneMessage();
    }

    private void checkAgain(List<RequiredPermission> required) {
      if (closed) {
        return;
      }
      try {
        if (authenticator.isRevoked(identity)) {
          // Clients reconnect after this status, and the new call gets the remaining permissions.
          throw Status.UNAVAILABLE
              .withDescription(
                  "the account of " + identity.name() + " has changed; start the call again")
              .asRuntimeException();
        }
        required.forEach(this::check);
        NEXT_CHECK.execute(() -> checkAgain(required));
      } catch (IOException | RuntimeException e) {
        call.abort(Failures.of(e));
      }
    }

    @Override
    public void onHalfClose() {
      if (!call.isAborted()) {
        super.onHalfClose();
      }
    }

    @Override
    public void onCancel() {
      if (!closed) {
        closed = true;
        super.onCancel();
      }
    }

    @Override
    public void onComplete() {
      if (call.isAborted()) {
        onCancel(); // The service did not close the call, so it must still release its resources.
      } else {
        closed = true;
        super.onComplete();
      }
    }

    private void check(RequiredPermission required) {
      try {
        String deniedAction = deniedAction(required);
        if (!deniedAction.isEmpty()) {
          throw Failures.accessDenied(identity.name() + " may not " + deniedAction);
        }
      } catch (IOException e) {
        throw Status.UNAVAILABLE
            .withDescription("cannot read the permissions: " + e.getMessage())
            .asRuntimeException();
      }
    }

    /**
     * Returns a description of the denied action, or an empty string if the caller has the
     * permission.
     */
    private String deniedAction(RequiredPermission required) throws IOException {
      return switch (required) {
        case RequiredPermission.Login _ ->
            identity.login() != null ? "" : "perform this operation; send credentials";
        case RequiredPermission.Operate _ ->
            rules.mayOperate(identity) ? "" : "manage nodes and persistent subscriptions";
        case RequiredPermission.Administer _ -> identity.isAdmin() ? "" : "perform this operation";
        case RequiredPermission.Read(String stream) ->
            rules.mayRead(identity, stream) ? "" : "read " + stream;
        case RequiredPermission.Write(String stream) ->
            rules.mayWrite(identity, stream) ? "" : "write to " + stream;
        case RequiredPermission.Delete(String stream) ->
            rules.mayDelete(identity, stream) ? "" : "delete " + stream;
      };
    }
  }
}
