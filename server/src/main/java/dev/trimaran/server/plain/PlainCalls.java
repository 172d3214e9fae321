package dev.trimaran.server.plain;

import dev.trimaran.server.admission.RequestType;
import dev.trimaran.server.port.OpenStreams;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Admits, counts and drains the calls that bypass gRPC's transport. This class is thread-safe. */
public final class PlainCalls {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  final int maxMessageBytes;

  /** The open frame connections, by the client's address. */
  final Map<String, Attributes> connections = new ConcurrentHashMap<>();

  private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
  final Map<String, RequestType> types;

  private final OpenStreams streams = new OpenStreams();
  private final Set<PlainCall<?, ?>> open = ConcurrentHashMap.newKeySet();
  private final ServerStreamTracer.Factory tracers;
  private volatile boolean isDraining;

  public PlainCalls(
      List<ServerServiceDefinition> services,
      ServerStreamTracer.Factory tracers,
      int maxMessageBytes) {
    this.tracers = tracers;
    types = RequestType.of(services, maxMessageBytes);
    this.maxMessageBytes = maxMessageBytes;
    for (ServerServiceDefinition service : services) {
      for (var method : ServerInterceptors.intercept(service, streams).getMethods()) {
        methods.put(method.getMethodDescriptor().getFullMethodName(), method);
      }
    }
  }

  /** Returns the action that cancels the call. */
  Runnable start(String name, String token, byte[] request, PlainCall.Client client) {
    ServerMethodDefinition<?, ?> method = methods.get(name);
    if (method == null) {
      client.write(null, notFound(name), () -> {});
      return () -> {};
    }
    var headers = new Metadata();
    headers.put(HAS_LEADER, "true");
    if (!token.isEmpty()) {
      headers.put(TOKEN, token);
    }
    var call = new PlainCall<>(method, client, tracers.newServerStreamTracer(name, headers), open);
    open.add(call);
    streams
        .expectCall(); // First, so that a concurrent drain either waits for the call or rejects it.

    if (isDraining) {
      call.end(notExecuted("this server is shutting down"), true);
    } else if (request.length > maxMessageBytes) {
      call.end(tooLarge(request.length), true);
    }
    call.start(headers, request, streams::callStarted);
    return () -> call.end(Status.CANCELLED, true);
  }

  /** Returns the status after which a client repeats even a write. */
  static Status notExecuted(String reason) {
    return Status.UNAVAILABLE.withDescription("trimaran: node unavailable: " + reason);
  }

  static Status notFound(String method) {
    return Status.UNIMPLEMENTED.withDescription("Method not found: " + method);
  }

  Status tooLarge(int bytes) {
    return RequestType.tooLarge(maxMessageBytes, bytes);
  }

  boolean isDraining() {
    return isDraining;
  }

  /** Rejects new calls, and closes each stream once it owes no reply. */
  public void drain() {
    isDraining = true;
    streams.drain();
  }

  public OpenStreams streams() {
    return streams;
  }

  boolean isIdle() {
    return open.isEmpty();
  }

  /** Ends the remaining calls, whose outcome is unknown. */
  public void close() {
    open.forEach(
        call -> call.end(Status.UNAVAILABLE.withDescription("the server has stopped"), true));
  }
}
