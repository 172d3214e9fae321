package dev.trimaran.server.admission;

import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.Policy;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;

/**
 * Resets a stream that its service has closed, if the client does not read the rest while memory is
 * short. A service cannot do that itself, because gRPC queues the status behind the unread data.
 */
public final class UnreadResponse implements Holder {

  /** The attribute through which a call finds its connection. */
  public static final Attributes.Key<Http2Admission> TRANSPORT = Attributes.Key.create("transport");

  /** gRPC does not reveal a call's stream, so the ID travels as the last request header. */
  private static final AsciiString HEADER = AsciiString.cached("trimaran-stream");

  private static final Metadata.Key<String> STREAM =
      Metadata.Key.of(HEADER.toString(), Metadata.ASCII_STRING_MARSHALLER);

  private final Http2Admission transport;
  private final GrpcRequest request;
  private long lastSentBytes;
  private long bytesWhileQueued;

  private UnreadResponse(Http2Admission transport, GrpcRequest request) {
    this.transport = transport;
    this.request = request;
  }

  static void label(Http2Headers headers, Http2Stream stream) {
    headers.add(HEADER, new AsciiString(Integer.toString(stream.id())));
  }

  /**
   * Call this method when closing a call that may have unsent data. It ignores the calls of other
   * transports.
   */
  public static void watch(ServerCall<?, ?> call, Metadata headers) {
    Http2Admission transport = call.getAttributes().get(TRANSPORT);
    String id = transport == null ? null : headers.get(STREAM);
    if (transport != null && id != null) {
      transport.connection().execute(() -> start(transport, Integer.parseInt(id)));
    }
  }

  private static void start(Http2Admission transport, int id) {
    GrpcRequest request = transport.request(id);
    if (request != null) {
      transport
          .connection()
          .guard()
          .watch(new UnreadResponse(transport, request), Policy.Stall.LAST_RESPONSE);
    }
  }

  /** The share of one stream is unknown, so all unread replies of the connection count. */
  @Override
  public long heldBytes() {
    return request.stream.state() == Http2Stream.State.CLOSED
        ? 0
        : Http2Admission.CALL_BYTES + transport.connection().unsentBytes();
  }

  /**
   * The streams of a connection take turns, which can take long if a slow client has many of them.
   * While the stream's own window is open, the data of the other streams therefore counts too.
   */
  @Override
  public synchronized long progress() {
    int window = transport.handler.encoder().flowController().windowSize(request.stream);
    long sentBytes = transport.connection().sentBytes();
    if (window > 0) {
      bytesWhileQueued += sentBytes - lastSentBytes;
    }
    lastSentBytes = sentBytes;
    return request.grantedBytes - window + bytesWhileQueued;
  }

  @Override
  public long minProgress() {
    return ClientConnection.MIN_PROGRESS_BYTES;
  }

  /** Clients report this error code as INTERNAL, which leaves the outcome of a write open. */
  @Override
  public void evict() {
    transport
        .connection()
        .execute(() -> {
          if (transport.request(request.stream.id()) != null) {
            transport.reset(request.stream, Http2Error.INTERNAL_ERROR);
          }
        });
  }
}
