package dev.trimaran.server.gateway;

import com.google.protobuf.Message;
import dev.trimaran.server.http.HttpReply;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;

/**
 * A gRPC call whose response is sent as JSON over HTTP. Each message of a stream is sent on its own
 * line, wrapped as {@code {"result":...}}.
 */
final class GatewayCall<Q, R> extends ServerCall<Q, R> {

  /** An error may quote the request, and is sent in one piece. */
  private static final int MAX_ERROR_CHARS = 1_000;

  private static final ObjectMapper ERROR_MAPPER = new ObjectMapper();

  private final MethodDescriptor<Q, R> method;
  private final JsonResponse response;
  private final Attributes connection;
  private final ServerStreamTracer tracer;
  private final Status finalStatus;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private @Nullable Message unaryResponse;
  private boolean isStreaming;
  private boolean closed;

  /**
   * Whether the call was ended by a disconnect, a timeout or an invalid request, rather than by the
   * gRPC service.
   */
  private volatile boolean cancelled;

  /**
   * Creates a call that writes to {@code response}.
   *
   * @param connection the addresses and the TLS session of the client's own connection
   * @param finalStatus the status that the client gets if the service closes the call with OK
   */
  GatewayCall(
      MethodDescriptor<Q, R> method,
      JsonResponse response,
      Attributes connection,
      ServerStreamTracer tracer,
      Status finalStatus) {
    this.method = method;
    this.response = response;
    this.connection = connection;
    this.tracer = tracer;
    this.finalStatus = finalStatus;
  }

  /**
   * Notifies the service that the response has been written or the client has disconnected, so that
   * the service can release the call's resources.
   */
  void notifyFinished(Listener<Q> listener) {
    synchronized (this) {
      if (!closed) {
        closed = true;
        cancelled = true;
        tracer.streamClosed(Status.CANCELLED);
      }
    }
    ended.complete(null);
    if (cancelled) {
      listener.onCancel();
    } else {
      listener.onComplete();
    }
  }

  /**
   * Ends the call with an error. The service is notified as if the client had canceled the call.
   */
  synchronized void abort(Status status) {
    if (!closed) {
      cancelled = true;
      close(status, new Metadata());
    }
  }

  void abortAfter(Duration timeout) {
    var _ =
        ended
            .orTimeout(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS)
            .exceptionally(failure -> {
              abort(Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded"));
              return null;
            });
  }

  @Override
  public void request(int messages) {}

  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public synchronized void sendMessage(R message) {
    if (closed) {
      return;
    }
    tracer.outboundMessage(0);
    tracer.outboundWireSize(((Message) message).getSerializedSize());
    if (method.getType().serverSendsOneMessage()) {
      unaryResponse = (Message) message;
    } else {
      isStreaming = true;
      response.sendLine((Message) message);
    }
  }

  @Override
  public synchronized void close(Status serviceStatus, Metadata trailers) {
    if (closed) {
      return;
    }
    closed = true;
    Status status = serviceStatus.isOk() ? finalStatus : serviceStatus;
    tracer.streamClosed(status);
    if (!status.isOk() && !isStreaming) {
      response.sendError(errorReply(status));
    } else if (!status.isOk()) {
      response.end(streamError(status));
    } else if (unaryResponse != null) {
      response.sendUnary(unaryResponse);
    } else {
      response.end("");
    }
    unaryResponse = null;
  }

  static HttpReply errorReply(Status status) {
    return HttpReply.json(http(status.getCode()), ERROR_MAPPER.writeValueAsString(error(status)));
  }

  /**
   * Returns the final line of a failed stream. etcd 3.4 uses different error fields for streams and
   * for unary calls, and this line contains both sets of fields.
   */
  private static String streamError(Status status) {
    int http = http(status.getCode());
    Map<String, Object> error = new LinkedHashMap<>();
    error.put("grpc_code", status.getCode().value());
    error.put("http_code", http);
    error.put("http_status", HttpResponseStatus.valueOf(http).reasonPhrase());
    error.putAll(error(status));
    return ERROR_MAPPER.writeValueAsString(Map.of("error", error)) + "\n";
  }

  private static Map<String, Object> error(Status status) {
    String whole = String.valueOf(status.getDescription());
    String text =
        whole.length() > MAX_ERROR_CHARS ? whole.substring(0, MAX_ERROR_CHARS) + "..." : whole;
    Map<String, Object> error = new LinkedHashMap<>();
    error.put("error", text);
    error.put("message", text);
    error.put("code", status.getCode().value());
    return error;
  }

  /** Maps a gRPC status code to an HTTP status, as etcd's gateway does. */
  private static int http(Status.Code code) {
    return switch (code) {
      case OK -> 200;
      case INVALID_ARGUMENT, OUT_OF_RANGE, FAILED_PRECONDITION -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND -> 404;
      case CANCELLED -> 408;
      case ALREADY_EXISTS, ABORTED -> 409;
      case RESOURCE_EXHAUSTED -> 429;
      case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
      case UNIMPLEMENTED -> 501;
      case UNAVAILABLE -> 503;
      case DEADLINE_EXCEEDED -> 504;
    };
  }

  @Override
  public Attributes getAttributes() {
    return connection;
  }

  @Override
  public boolean isReady() {
    return response.isReady();
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }
}
