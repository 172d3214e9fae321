package dev.trimaran.server.http;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.HttpConversionUtil;

/**
 * Serves plain HTTP requests that arrive on a gRPC server's HTTP/2 connection. A gRPC call is
 * always a POST (gRPC over HTTP/2, "Requests"), so a request with any other method is a plain HTTP
 * request.
 */
final class Http2Requests extends Http2FrameListenerDecorator {

  private final Http2ConnectionHandler connection;
  private final HttpRoutes routes;

  private Http2Requests(
      Http2FrameListener calls, Http2ConnectionHandler connection, HttpRoutes routes) {
    super(calls);
    this.connection = connection;
    this.routes = routes;
  }

  /** Installs this listener in front of the gRPC server's frame listener. */
  static void listen(GrpcHttp2ConnectionHandler connection, HttpRoutes routes) {
    Http2FrameListener calls = connection.decoder().frameListener();
    connection.decoder().frameListener(new Http2Requests(calls, connection, routes));
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext ctx, int stream, Http2Headers headers, int padding, boolean end)
      throws Http2Exception {
    if (!tryServe(ctx, stream, headers)) {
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
    if (!tryServe(ctx, stream, headers)) {
      super.onHeadersRead(ctx, stream, headers, dependency, weight, exclusive, padding, end);
    }
  }

  private boolean tryServe(ChannelHandlerContext ctx, int stream, Http2Headers headers) {
    CharSequence method = headers.method();
    CharSequence path = headers.path();
    if (method == null || path == null || HttpMethod.POST.asciiName().contentEquals(method)) {
      return false;
    }
    CharSequence authorization = headers.get(HttpHeaderNames.AUTHORIZATION);
    boolean head = HttpMethod.HEAD.asciiName().contentEquals(method);
    var unused =
        HttpHandler.answer(
                routes,
                method.toString(),
                path.toString(),
                authorization == null ? "" : authorization.toString())
            .thenAcceptAsync(
                reply -> write(ctx, stream, HttpHandler.response(reply, head)), ctx.executor());
    return true;
  }

  private void write(ChannelHandlerContext ctx, int id, FullHttpResponse response) {
    if (connection.connection().stream(id) == null) {
      response.release();
      return; // The client has canceled the request.
    }
    Http2Headers headers = HttpConversionUtil.toHttp2Headers(response, false);
    Http2ConnectionEncoder encoder = connection.encoder();
    encoder.writeHeaders(ctx, id, headers, 0, false, ctx.newPromise());
    encoder.writeData(ctx, id, response.content(), 0, true, ctx.newPromise());
    // Flush the connection handler, because flushing only the context would leave the data queued
    // in the HTTP/2 flow controller.
    connection.flush(ctx);
  }
}
