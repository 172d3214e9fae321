package dev.trimaran.events.node.api.call;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Objects;

/** Copies the request headers that the services need into the call's gRPC context. */
public final class CallHeaders implements ServerInterceptor {

  private static final Metadata.Key<String> REQUIRES_LEADER =
      Metadata.Key.of("requires-leader", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> CONNECTION_NAME =
      Metadata.Key.of("connection-name", Metadata.ASCII_STRING_MARSHALLER);

  private static final Context.Key<RawHeaders> KEY =
      Context.keyWithDefault("headers", new RawHeaders("", "", ""));

  /** The unparsed headers. They are parsed on demand, because few calls need them. */
  private record RawHeaders(Object remoteAddress, String connection, String requiresLeader) {}

  /** Returns whether the current call must be served by the leader. */
  public static boolean isLeaderRequired() {
    return "true".equalsIgnoreCase(KEY.get().requiresLeader());
  }

  /** Returns the name that the client gave its connection. */
  public static String connection() {
    return KEY.get().connection();
  }

  /** Returns the client's address. */
  public static String remoteAddress() {
    return KEY.get().remoteAddress().toString();
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var raw =
        new RawHeaders(
            Objects.requireNonNullElse(
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), ""),
            Objects.requireNonNullElse(headers.get(CONNECTION_NAME), ""),
            Objects.requireNonNullElse(headers.get(REQUIRES_LEADER), ""));
    return Contexts.interceptCall(Context.current().withValue(KEY, raw), call, headers, next);
  }
}
