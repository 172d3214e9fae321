package dev.trimaran.server.gateway;

import com.google.protobuf.Message;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.server.admission.Admission;
import dev.trimaran.server.http.HttpPostHandler;
import dev.trimaran.server.http.HttpPostHandler.ResponseStream;
import dev.trimaran.server.port.OpenStreams;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.StatusException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves etcd's API as JSON over HTTP POST, for clients that do not use gRPC (Patroni, APISIX,
 * curl). The body is the request in protobuf's JSON mapping, with bytes in base64 and 64-bit
 * integers as strings. The body of a watch or keep-alive call may contain several consecutive
 * requests.
 *
 * <p>The gateway calls the services directly, with the client's own token and TLS session. It has
 * no connection and no certificate of its own that a client could borrow (CVE-2018-16886).
 */
public final class JsonGateway implements HttpPostHandler {

  /**
   * The maximum number of requests in one body. All requests in a body are processed together, so
   * this limit also bounds the number of buffered responses.
   */
  static final int MAX_REQUESTS_PER_BODY = 10_000;

  /**
   * Matches the names of HTTP headers that carry gRPC metadata, such as {@code
   * grpc-metadata-hasleader}.
   */
  private static final Pattern METADATA_HEADER =
      Pattern.compile("grpc-metadata-([a-z0-9_.-]+)(?<!-bin)");

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** Matches a value of the {@code grpc-timeout} header (gRPC over HTTP/2, "Requests"). */
  private static final Pattern TIMEOUT_FORMAT = Pattern.compile("([0-9]{1,8})([HMSmun])");

  private static final Map<String, ChronoUnit> TIMEOUT_UNITS =
      Map.of(
          "H", ChronoUnit.HOURS,
          "M", ChronoUnit.MINUTES,
          "S", ChronoUnit.SECONDS,
          "m", ChronoUnit.MILLIS,
          "u", ChronoUnit.MICROS,
          "n", ChronoUnit.NANOS);

  /** The heap of an open call, including its smallest piece of text. */
  private static final int CALL_BYTES = 4 << 10;

  /** The methods that may use the reserve, because they keep leases alive or free memory. */
  private static final Set<String> ESSENTIAL_METHODS =
      Set.of(
          "LeaseKeepAlive",
          "LeaseRevoke",
          "DeleteRange",
          "Compact",
          "Alarm",
          "Status",
          "Unlock",
          "Resign");

  private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
  private final OpenStreams streams = new OpenStreams();
  private final ServerStreamTracer.Factory tracers;
  private final int maxMessageBytes;
  private final MemoryPool pool;
  private final Backlog backlog;

  /**
   * Creates the gateway.
   *
   * @param tracers the tracers that count calls, shared with the gRPC server
   * @param maxMessageBytes the maximum size of a request in protobuf's binary encoding
   */
  public JsonGateway(
      List<ServerServiceDefinition> services,
      ServerStreamTracer.Factory tracers,
      int maxMessageBytes,
      MemoryAccount memory) {
    this.pool = memory.pool(Purpose.HTTP);
    this.backlog = new Backlog(memory, Admission.guardOf(memory));
    this.tracers = tracers;
    this.maxMessageBytes = maxMessageBytes;
    Map<String, ServerMethodDefinition<?, ?>> byName = new HashMap<>();
    for (ServerServiceDefinition service : services) {
      for (var method : ServerInterceptors.intercept(service, streams).getMethods()) {
        byName.put(method.getMethodDescriptor().getFullMethodName(), method);
      }
    }
    GatewayPaths.methods()
        .forEach((path, name) -> methods.put(path, Objects.requireNonNull(byName.get(name), name)));
  }

  /** Returns all paths that a gateway serves. */
  public static Set<String> paths() {
    return GatewayPaths.methods().keySet();
  }

  /** Ends all streams and waiting calls with UNAVAILABLE, because the server is stopping. */
  public void drain() {
    streams.drain();
  }

  /** Returns the calls that a graceful stop waits for. */
  public OpenStreams streams() {
    return streams;
  }

  @Override
  public boolean serves(String path) {
    return methods.containsKey(path);
  }

  @Override
  public void post(
      String path,
      Map<String, String> headers,
      Attributes connection,
      byte[] body,
      ResponseStream response) {
    try {
      call(Objects.requireNonNull(methods.get(path)), headers, connection, body, response);
    } catch (StatusException e) {
      response.sendWhole(GatewayCall.errorReply(e.getStatus()));
    }
  }

  @SuppressWarnings("unchecked") // The requests are built from the method's own prototype.
  private <Q, R> void call(
      ServerMethodDefinition<Q, R> method,
      Map<String, String> headers,
      Attributes connection,
      byte[] body,
      ResponseStream response)
      throws StatusException {
    MethodDescriptor<Q, R> descriptor = method.getMethodDescriptor();
    Duration timeout = timeout(headers);
    var cost = JsonRequests.Cost.of(body);
    Reservation memory =
        reserve(descriptor, CALL_BYTES + cost.parsingBytes() + cost.messageBytes());
    response.onDone(memory::close);
    Requests requests;
    try {
      requests = read(descriptor, body);
    } finally {
      memory.set(CALL_BYTES);
    }
    boolean isWatch = descriptor.equals(WatchGrpc.getWatchMethod());
    if (!isWatch) {
      memory.add(cost.messageBytes()); // The store counts its watches itself.
    }
    var json = new JsonResponse(response, backlog);
    Metadata metadata = metadata(headers);
    var tracer = tracers.newServerStreamTracer(descriptor.getFullMethodName(), metadata);
    var call = new GatewayCall<>(descriptor, json, connection, tracer, requests.trailingStatus());
    ServerCall.Listener<Q> listener = method.getServerCallHandler().startCall(call, metadata);
    json.onReady(listener::onReady);
    for (Message request : requests.valid()) {
      tracer.inboundMessage(0);
      tracer.inboundWireSize(request.getSerializedSize());
      listener.onMessage((Q) request);
    }
    listener.onHalfClose();
    response.onDone(() -> call.notifyFinished(listener));
    if (!requests.trailingStatus().isOk() && isWatch) {
      call.abort(requests.trailingStatus()); // A watch stream would otherwise stay open.
    }
    if (timeout != null) {
      call.abortAfter(timeout);
    }
  }

  private Reservation reserve(MethodDescriptor<?, ?> method, long bytes) throws StatusException {
    Reservation memory = pool.newReservation();
    boolean isEssential =
        bytes <= MemoryPool.SMALL_BYTES && ESSENTIAL_METHODS.contains(method.getBareMethodName());
    boolean fits = isEssential ? memory.tryReserveEssential(bytes) : memory.tryReserve(bytes);
    if (!fits) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription("trimaran: the request was not executed: " + pool.describeLimit())
          .asException();
    }
    return memory;
  }

  /**
   * The result of parsing a body that may contain several requests.
   *
   * @param valid the requests before the first invalid one
   * @param trailingStatus the error for the first invalid request, or OK if all requests are valid.
   *     The response stream is closed with this error. In the same situation, etcd leaves the
   *     client waiting.
   */
  private record Requests(List<Message> valid, Status trailingStatus) {}

  /**
   * Parses a body. As in etcd, only the first JSON value is read if the method takes a single
   * request, and an empty body counts as an empty request.
   */
  private Requests read(MethodDescriptor<?, ?> method, byte[] body) throws StatusException {
    var marshaller = (PrototypeMarshaller<?>) method.getRequestMarshaller();
    var prototype = (Message) Objects.requireNonNull(marshaller.getMessagePrototype());
    List<Message> valid = new ArrayList<>();
    try (var json = new JsonRequests(body, prototype)) {
      if (method.getType().clientSendsOneMessage()) {
        valid.add(checked(Objects.requireNonNullElse(json.next(), prototype), 0));
      } else {
        for (Message request = json.next(); request != null; request = json.next()) {
          valid.add(checked(request, valid.size()));
        }
      }
      return new Requests(valid, Status.OK);
    } catch (StatusException e) {
      if (valid.isEmpty()) {
        throw e;
      }
      return new Requests(valid, e.getStatus());
    }
  }

  private Message checked(Message request, int earlierRequests) throws StatusException {
    if (earlierRequests == MAX_REQUESTS_PER_BODY) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription(
              "a body may contain at most %s requests; send the rest in another HTTP request"
                  .formatted(MAX_REQUESTS_PER_BODY))
          .asException();
    }
    if (request.getSerializedSize() > maxMessageBytes) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription(
              "grpc: received message larger than max (%s vs. %s)"
                  .formatted(request.getSerializedSize(), maxMessageBytes))
          .asException();
    }
    return request;
  }

  private static Metadata metadata(Map<String, String> headers) {
    Metadata metadata = new Metadata();
    headers.forEach((name, value) -> {
      Matcher key = METADATA_HEADER.matcher(name);
      if (key.matches()) {
        metadata.put(Metadata.Key.of(key.group(1), Metadata.ASCII_STRING_MARSHALLER), value);
      } else if (name.equals(AUTHORIZATION.name())) {
        metadata.put(AUTHORIZATION, value);
      }
    });
    return metadata;
  }

  private static @Nullable Duration timeout(Map<String, String> headers) throws StatusException {
    String text = headers.getOrDefault("grpc-timeout", "");
    if (text.isEmpty()) {
      return null;
    }
    Matcher timeout = TIMEOUT_FORMAT.matcher(text);
    if (!timeout.matches()) {
      throw Status.INVALID_ARGUMENT.withDescription("invalid grpc-timeout: " + text).asException();
    }
    return Duration.of(
        Long.parseLong(timeout.group(1)),
        Objects.requireNonNull(TIMEOUT_UNITS.get(timeout.group(2))));
  }
}
