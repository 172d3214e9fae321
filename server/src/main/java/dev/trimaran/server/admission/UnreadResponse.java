package dev.trimaran.server.admission;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;

/**
 * Resets a stream that its service has closed, if the client does not read the rest while memory is
 * short. A service cannot do that itself, because gRPC queues the status behind the unread data.
 */
public final class UnreadResponse implements StallTimer.Holder {

  /** The attribute through which a call finds its connection. */
  public static final Attributes.Key<Http2Admission> TRANSPORT = Attributes.Key.create("transport");

  /** gRPC does not reveal a call's stream, so the ID travels as the last request header. */
  private static final AsciiString HEADER = AsciiString.cached("trimaran-stream");

  private static final Metadata.Key<String> STREAM =
      Metadata.Key.of(HEADER.toString(), Metadata.ASCII_STRING_MARSHALLER);

  private static final int MAX_STALL_SECONDS = 4;

  private final Http2Admission transport;
  private final int id;

  private UnreadResponse(Http2Admission transport, int id) {
    this.transport = transport;
    this.id = id;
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
      var response = new UnreadResponse(transport, Integer.parseInt(id));
      try {
        transport.connection().loop().execute(response::start);
      } catch (RejectedExecutionException e) {
        // The port has been closed, and its streams with it.
      }
    }
  }

  private void start() {
    if (isHolding()) {
      var timer = new StallTimer(transport.connection(), this);
      request().responseStalls = timer;
      timer.update();
    }
  }

  private GrpcRequest request() {
    return Objects.requireNonNull(transport.request(id));
  }

  @Override
  public boolean isHolding() {
    return transport.request(id) != null;
  }

  @Override
  public long progress() {
    return request().grantedBytes
        - transport.handler.encoder().flowController().windowSize(request().stream);
  }

  /** Clients report this error code as INTERNAL, which leaves the outcome of a write open. */
  @Override
  public void stalled(int seconds) {
    if (seconds >= MAX_STALL_SECONDS) {
      transport.reset(request().stream, Http2Error.INTERNAL_ERROR);
    }
  }
}
