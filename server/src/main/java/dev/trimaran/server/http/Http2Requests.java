package dev.trimaran.server.http;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.server.admission.ClientConnection;
import dev.trimaran.server.admission.Http2Admission;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;

/**
 * Serves plain HTTP requests that arrive on a gRPC server's HTTP/2 connection. A gRPC call is a
 * POST with the content type {@code application/grpc} (gRPC over HTTP/2, "Requests"). All other
 * requests are plain HTTP.
 */
final class Http2Requests extends Http2FrameListenerDecorator {

  /** The heap of a request whose route has not answered yet, even if its client has canceled it. */
  private static final int PENDING_BYTES = 1 << 10;

  private static final int MAX_UNREAD_BYTES = 4 << 20;

  private final Http2ConnectionHandler connection;
  private final HttpRoutes routes;
  private final HttpLimits limits;

  /** The open plain POST requests, by stream ID. */
  private final IntObjectMap<Http2Post> posts = new IntObjectHashMap<>();

  /** The size of the routes' replies that have not been written yet. */
  private long unreadBytes;

  private Http2Requests(
      Http2FrameListener calls,
      Http2ConnectionHandler connection,
      HttpRoutes routes,
      HttpLimits limits) {
    super(calls);
    this.connection = connection;
    this.routes = routes;
    this.limits = limits;
    connection
        .connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamClosed(Http2Stream stream) {
                Http2Post post = posts.isEmpty() ? null : posts.remove(stream.id());
                if (post != null) {
                  post.closed();
                }
              }
            });
  }

  /** Installs this listener in front of the gRPC server's frame listener. */
  static void listen(GrpcHttp2ConnectionHandler connection, HttpRoutes routes, HttpLimits limits) {
    Http2FrameListener calls = connection.decoder().frameListener();
    connection.decoder().frameListener(new Http2Requests(calls, connection, routes, limits));
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext ctx, int stream, Http2Headers headers, int padding, boolean end)
      throws Http2Exception {
    if (!tryServe(ctx, stream, headers, end)) {
      super.onHeadersRead(ctx, stream, headers, padding, end);
    }
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext ctx,
      int stream,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean end)
      throws Http2Exception {
    if (!tryServe(ctx, stream, headers, end)) {
      super.onHeadersRead(ctx, stream, headers, dependency, weight, exclusive, padding, end);
    }
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext ctx, int stream, ByteBuf data, int padding, boolean end)
      throws Http2Exception {
    Http2Post post = posts.isEmpty() ? null : posts.get(stream);
    if (post == null) {
      return super.onDataRead(ctx, stream, data, padding, end);
    }
    return post.receive(data, end) + padding;
  }

  private boolean tryServe(
      ChannelHandlerContext ctx, int stream, Http2Headers headers, boolean end) {
    CharSequence method = headers.method();
    CharSequence path = headers.path();
    if (method == null || path == null) {
      Http2Post post = posts.get(stream);
      if (post != null) {
        post.receive(Unpooled.EMPTY_BUFFER, true); // These are the request's trailers.
      }
      return post != null;
    }
    if (HttpMethod.POST.asciiName().contentEquals(method)) {
      if (Http2Admission.isGrpc(headers)) {
        return false;
      }
      if (tryPost(ctx, stream, headers, end)) {
        return true;
      }
    }
    route(ctx, stream, headers);
    return true;
  }

  private void route(ChannelHandlerContext ctx, int stream, Http2Headers headers) {
    if (unreadBytes > MAX_UNREAD_BYTES) {
      HttpReply rejection =
          HttpReply.text(429, "the connection has too many unread responses; read them first\n");
      write(ctx, connection, stream, HttpHandler.response(rejection, false));
      return;
    }
    CharSequence method = headers.method();
    CharSequence path = headers.path();
    CharSequence authorization = headers.get(HttpHeaderNames.AUTHORIZATION);
    boolean head = HttpMethod.HEAD.asciiName().contentEquals(method);
    MemoryPool pool = ClientConnection.of(ctx.channel()).pool(Purpose.REQUESTS);
    Reservation memory = pool.newReservation();
    memory.add(
        PENDING_BYTES + 2L * path.length() + (authorization == null ? 0 : authorization.length()));
    LongPredicate reserve =
        connection.connection().numActiveStreams() == 1
            ? memory::tryReserveEssential
            : memory::tryReserve;
    Executor loop =
        task -> {
          if (ctx.executor().inEventLoop()) {
            task.run();
          } else {
            ctx.executor().execute(task);
          }
        };
    var _ =
        RouteHandler.answer(
                routes,
                method.toString(),
                path.toString(),
                authorization == null ? "" : authorization.toString())
            .thenAcceptAsync(
                reply -> {
                  HttpReply admitted = RouteHandler.admit(reply, reserve, pool);
                  unreadBytes += admitted.body().length;
                  write(ctx, connection, stream, HttpHandler.response(admitted, head))
                      .addListener(written -> {
                        unreadBytes -= admitted.body().length;
                        memory.close();
                      });
                },
                loop);
  }

  private boolean tryPost(
      ChannelHandlerContext ctx, int stream, Http2Headers headers, boolean end) {
    String path = RequestTarget.parse(headers.path().toString()).path();
    if (!routes.posts().serves(path)) {
      return false;
    }
    var post =
        new Http2Post(ctx, connection, stream, path, headers, routes.posts(), limits.bodyBytes());
    posts.put(stream, post);
    if (end) {
      post.receive(Unpooled.EMPTY_BUFFER, true);
    }
    return true;
  }

  static ChannelFuture write(
      ChannelHandlerContext ctx,
      Http2ConnectionHandler connection,
      int id,
      FullHttpResponse response) {
    if (connection.connection().stream(id) == null) {
      response.release();
      return ctx.newSucceededFuture(); // The client has canceled the request.
    }
    Http2Headers headers = HttpConversionUtil.toHttp2Headers(response, false);
    Http2ConnectionEncoder encoder = connection.encoder();
    encoder.writeHeaders(ctx, id, headers, 0, false, ctx.newPromise());
    ClientConnection client = ClientConnection.of(ctx.channel());
    int bytes = response.content().readableBytes();
    client.replyQueued(bytes);
    ChannelFuture written =
        encoder
            .writeData(ctx, id, response.content(), 0, true, ctx.newPromise())
            .addListener(_ -> client.replySent(bytes));
    // Flush the connection handler, because flushing only the context would leave the data queued
    // in the HTTP/2 flow controller.
    connection.flush(ctx);
    return written;
  }
}
