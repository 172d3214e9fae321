package dev.trimaran.server.admission;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Admits the streams of one HTTP/2 connection, and counts its unread replies. This listener
 * precedes those of gRPC and of plain HTTP requests.
 */
public final class Http2Admission extends Http2FrameListenerDecorator {

  /**
   * The initial flow-control window of a stream. It is small, because this much arrives even for a
   * request that has to wait. It grows when a large request has been admitted.
   */
  public static final int STREAM_WINDOW_BYTES = 64 << 10;

  static final int MAX_WINDOW_BYTES = 8 << 20;

  /** The heap of an open gRPC call, without its headers and its service's state. */
  static final int CALL_BYTES = 2560;

  private static final int HEADER_BYTES = 48;

  /** Data is written only to a writable socket, so such a backlog consists of other frames. */
  private static final int MAX_SOCKET_BACKLOG_BYTES = 128 << 10;

  /** The number of replies that the messages of bidirectional streams may leave unread. */
  private static final int MAX_UNREAD_REPLIES = 1024;

  private static final AsciiString GRPC = AsciiString.cached("application/grpc");

  private record OpenStream(int bytes, @Nullable GrpcRequest request, OptionalLong period) {}

  final Http2ConnectionHandler handler;
  private final Map<String, RequestType> types;
  private final Http2Connection.PropertyKey key;
  private @Nullable ChannelHandlerContext context;
  private @Nullable ClientConnection connection;
  private @Nullable StreamLimit limit;

  /** The messages of bidirectional streams whose replies may not have been queued yet. */
  private int burst;

  private Http2Admission(Http2ConnectionHandler handler, Map<String, RequestType> types) {
    super(handler.decoder().frameListener());
    this.handler = handler;
    this.types = types;
    key = handler.connection().newKey();
    handler
        .connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamHalfClosed(Http2Stream stream) {
                GrpcRequest request = request(stream.id());
                if (!stream.state().localSideOpen() && request != null) {
                  context().executor().execute(() -> stopRequest(request, request.isUploading()));
                }
              }

              @Override
              public void onStreamClosed(Http2Stream stream) {
                OpenStream open = stream.removeProperty(key);
                if (open != null) {
                  if (open.request != null) {
                    open.request.close();
                  }
                  connection()
                      .closeCall(open.bytes + (open.request == null ? 0 : open.request.tinyBytes));
                  open.period.ifPresent(Objects.requireNonNull(limit)::onClosed);
                }
              }
            });
  }

  /** Installs this listener in front of the connection's other frame listeners. */
  public static Http2Admission listen(
      Http2ConnectionHandler handler, Map<String, RequestType> types) {
    var admission = new Http2Admission(handler, types);
    handler.decoder().frameListener(admission);
    return admission;
  }

  /** See "Requests" in the specification of gRPC over HTTP/2. */
  public static boolean isGrpc(Http2Headers headers) {
    CharSequence type = headers.get(HttpHeaderNames.CONTENT_TYPE);
    return HttpMethod.POST.asciiName().contentEquals(headers.method())
        && type != null
        && AsciiString.regionMatchesAscii(type, true, 0, GRPC, 0, GRPC.length());
  }

  ClientConnection connection() {
    return Objects.requireNonNull(connection);
  }

  private ChannelHandlerContext context() {
    return Objects.requireNonNull(context);
  }

  /** The first frame of a connection is always SETTINGS (RFC 9113 section 3.4). */
  @Override
  public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings)
      throws Http2Exception {
    if (context == null) {
      context = ctx;
      connection = ClientConnection.of(ctx.channel());
      limit = new StreamLimit(handler, ctx, connection.admission);
      PartialInput.install(ctx);
      ctx.pipeline().addBefore(ctx.name(), null, new SocketBacklog()).addLast(new Replies());
      widenWindow(handler.connection().connectionStream(), MAX_WINDOW_BYTES);
    }
    super.onSettingsRead(ctx, settings);
  }

  @Override
  public void onSettingsAckRead(ChannelHandlerContext ctx) throws Http2Exception {
    Objects.requireNonNull(limit).onAcknowledged();
    super.onSettingsAckRead(ctx);
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext ctx,
      int id,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean end)
      throws Http2Exception {
    Http2Stream stream = handler.connection().stream(id);
    OpenStream open = stream.getProperty(key);
    if (open != null && open.request != null) {
      open.request.receive(Unpooled.EMPTY_BUFFER, end); // These are the request's trailers.
    } else if (open != null && headers.path() != null) {
      reset(stream, Http2Error.PROTOCOL_ERROR); // A stream pays for only one request.
    } else if (open != null || tryOpen(stream, headers)) {
      super.onHeadersRead(ctx, id, headers, dependency, weight, exclusive, padding, end);
    }
  }

  private boolean tryOpen(Http2Stream stream, Http2Headers headers) {
    boolean isGrpc = isGrpc(headers);
    CharSequence path = Objects.requireNonNullElse(headers.path(), "");
    RequestType type = isGrpc && !path.isEmpty() ? types.get(path.toString().substring(1)) : null;
    int bytes =
        CALL_BYTES
            + 2 * path.length()
            + 2 * Objects.requireNonNullElse(headers.authority(), "").length();
    for (Map.Entry<CharSequence, CharSequence> header : headers) {
      bytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
    }
    boolean isAdmitted =
        type == null
            ? connection()
                .tryOpenCall(bytes, HttpMethod.GET.asciiName().contentEquals(headers.method()))
            : connection().tryOpenCall(bytes, type);
    if (!isAdmitted) {
      if (type == null) {
        end(stream, new DefaultHttp2Headers().status("429"));
      } else {
        reject(
            stream, type.rejection(connection().describeCallLimit()), type.reportsNothingWritten());
      }
      return false;
    }
    GrpcRequest request = null;
    if (type != null) {
      request = new GrpcRequest(this, stream, type);
      request.awaitRequest();
      UnreadResponse.label(headers, stream);
    }
    OptionalLong period =
        type == null || type.isLasting()
            ? OptionalLong.of(Objects.requireNonNull(limit).onOpened())
            : OptionalLong.empty();
    stream.setProperty(key, new OpenStream(bytes, request, period));
    return true;
  }

  @Override
  public int onDataRead(ChannelHandlerContext ctx, int id, ByteBuf data, int padding, boolean end)
      throws Http2Exception {
    GrpcRequest request = request(id);
    if (request == null) {
      return super.onDataRead(ctx, id, data, padding, end);
    }
    if (!handler.connection().stream(id).state().localSideOpen()) {
      stopRequest(request, !end); // The service has answered without waiting for the rest.
      return data.readableBytes() + padding;
    }
    request.receive(data.duplicate(), end);
    return padding; // gRPC returns the other bytes to the flow controller as it reads them.
  }

  @Override
  public void onWindowUpdateRead(ChannelHandlerContext ctx, int id, int increment)
      throws Http2Exception {
    GrpcRequest request = request(id);
    if (request != null) {
      request.grantedBytes = request.grantedBytes + increment;
    }
    super.onWindowUpdateRead(ctx, id, increment);
  }

  @Nullable GrpcRequest request(int id) {
    Http2Stream stream = handler.connection().stream(id);
    OpenStream open = stream == null ? null : stream.getProperty(key);
    return open == null ? null : open.request;
  }

  /** Passes data to gRPC, and releases it. */
  void forward(Http2Stream stream, ByteBuf data, boolean end) {
    try {
      super.onDataRead(context(), stream.id(), data, 0, end);
    } catch (Http2Exception e) {
      handler.onError(context(), false, e);
    } finally {
      data.release();
    }
  }

  void widenWindow(Http2Stream stream, int bytes) {
    Http2LocalFlowController windows = handler.decoder().flowController();
    int missing = bytes - windows.initialWindowSize(stream);
    if (missing > 0) {
      try {
        windows.incrementWindowSize(stream, missing);
        context().flush();
      } catch (Http2Exception e) {
        handler.onError(context(), false, e);
      }
    }
  }

  /** Counts a message of a bidirectional stream. Returns false if replies must be sent first. */
  boolean tryStartExchange(Http2Stream stream) {
    if (burst == MAX_UNREAD_REPLIES
        || (connection().unsentReplies() >= MAX_UNREAD_REPLIES
            && handler.encoder().flowController().hasFlowControlled(stream))) {
      return false;
    }
    burst++;
    if (burst == MAX_UNREAD_REPLIES) {
      context().executor().execute(() -> burst = 0);
    }
    return true;
  }

  /**
   * Ends a call with a status, whose description must be ASCII. The service sees a cancellation.
   */
  void reject(Http2Stream stream, Status status, boolean reportsNothingWritten) {
    Http2Headers trailers = new DefaultHttp2Headers();
    if (reportsNothingWritten) {
      trailers.set("trimaran-written", "none");
    }
    if (!stream.isHeadersSent()) {
      trailers.status("200").set(HttpHeaderNames.CONTENT_TYPE, GRPC);
    }
    end(
        stream,
        trailers
            .setInt("grpc-status", status.getCode().value())
            .set("grpc-message", Objects.requireNonNull(status.getDescription())));
  }

  private void end(Http2Stream stream, Http2Headers last) {
    if (handler.encoder().flowController().hasFlowControlled(stream)) {
      reset(stream, Http2Error.INTERNAL_ERROR); // The status would wait behind unread data.
      return;
    }
    if (stream.state().localSideOpen()) {
      handler.encoder().writeHeaders(context(), stream.id(), last, 0, true, context().newPromise());
    }
    reset(stream, Http2Error.NO_ERROR); // Stops the rest of the request (RFC 9113 section 8.1).
  }

  /**
   * gRPC does not reopen the window of a call that its service has ended, so a client that is still
   * sending would wait forever. An idle stream, such as a watch, ends with its status alone.
   */
  private void stopRequest(GrpcRequest request, boolean isSending) {
    request.close();
    if (isSending && request.stream.state().remoteSideOpen()) {
      reset(request.stream, Http2Error.NO_ERROR);
    }
  }

  /** Frees a stream at once. Netty alone would keep it until the reset has been written. */
  void reset(Http2Stream stream, Http2Error error) {
    ChannelHandlerContext ctx = context();
    try {
      super.onRstStreamRead(ctx, stream.id(), Http2Error.CANCEL.code());
    } catch (Http2Exception e) {
      handler.onError(ctx, false, e);
    }
    handler.resetStream(ctx, stream.id(), error.code(), ctx.newPromise());
    stream.close();
    ctx.flush();
  }

  /** Stops reading from a client that does not even read headers and acknowledgments. */
  private final class SocketBacklog extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      ctx.fireChannelRead(message);
      if (ctx.channel().bytesBeforeWritable() > MAX_SOCKET_BACKLOG_BYTES) {
        connection().setPaused(true);
      }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
      if (ctx.channel().isWritable()) {
        connection().setPaused(false);
      }
      ctx.fireChannelWritabilityChanged();
    }
  }

  /** Sees gRPC's messages before they wait for the client's flow-control window. */
  private final class Replies extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
      if (message instanceof ByteBufHolder frame) {
        int bytes = frame.content().capacity();
        connection().replyQueued(bytes);
        promise.addListener(_ -> connection().replySent(bytes));
      }
      ctx.write(message, promise);
    }
  }
}
