package dev.trimaran.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One POST request over HTTP/2 that is not a gRPC call, and its response. With TLS, curl and most
 * HTTP libraries choose HTTP/2, so the JSON API has to be available there too.
 */
final class Http2Post implements HttpPostHandler.ResponseStream {

  private final ChannelHandlerContext ctx;
  private final Http2ConnectionHandler connection;
  private final int stream;
  private final String path;
  private final Map<String, String> headers = new HashMap<>();
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  /** The part of the body that has arrived, or null once the request was handled or rejected. */
  private @Nullable ByteArrayOutputStream body = new ByteArrayOutputStream();

  private boolean headersSent;

  Http2Post(
      ChannelHandlerContext ctx,
      Http2ConnectionHandler connection,
      int stream,
      String path,
      Http2Headers requestHeaders) {
    this.ctx = ctx;
    this.connection = connection;
    this.stream = stream;
    this.path = path;
    for (Map.Entry<CharSequence, CharSequence> header : requestHeaders) {
      headers.putIfAbsent(header.getKey().toString(), header.getValue().toString());
    }
  }

  /** Adds data to the body, or rejects the request if the body becomes too large. */
  void append(ByteBuf data, int maxBodyBytes) {
    if (body == null) {
      return;
    }
    if (data.readableBytes() > maxBodyBytes - body.size()) {
      body = null;
      sendWhole(HttpHandler.TOO_LONG);
    } else {
      body.writeBytes(ByteBufUtil.getBytes(data));
    }
  }

  /** Passes the complete request to its handler. */
  void handle(HttpPostHandler handler) {
    if (body != null) {
      byte[] complete = body.toByteArray();
      body = null;
      RouteHandler.post(handler, path, headers, ctx.channel(), complete, this);
    }
  }

  /** Called when the response is complete, or the client has canceled it or disconnected. */
  void closed() {
    done.complete(null);
  }

  @Override
  public void sendWhole(HttpReply reply) {
    ctx.executor()
        .execute(
            () -> Http2Requests.write(ctx, connection, stream, HttpHandler.response(reply, false)));
  }

  @Override
  public CompletionStage<Void> sendChunk(byte[] part) {
    var sent = new CompletableFuture<Void>();
    ctx.executor().execute(() -> write(part, false, HttpResponseStream.completing(ctx, sent)));
    return sent;
  }

  @Override
  public void end() {
    ctx.executor().execute(() -> write(new byte[0], true, ctx.newPromise()));
  }

  private void write(byte[] part, boolean isLast, ChannelPromise promise) {
    if (done.isDone()) {
      return;
    }
    if (!headersSent) {
      headersSent = true;
      Http2Headers head =
          new DefaultHttp2Headers()
              .status("200")
              .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON);
      connection.encoder().writeHeaders(ctx, stream, head, 0, false, ctx.newPromise());
    }
    connection.encoder().writeData(ctx, stream, Unpooled.wrappedBuffer(part), 0, isLast, promise);
    connection.flush(ctx);
  }

  @Override
  public void abort() {
    ctx.executor()
        .execute(() -> {
          Http2Stream open = connection.connection().stream(stream);
          if (open != null) {
            connection.resetStream(
                ctx, stream, Http2Error.ENHANCE_YOUR_CALM.code(), ctx.newPromise());
            connection.flush(ctx);
            open.close(); // Netty would keep the data until the client has read the reset.
          }
        });
  }

  @Override
  public Executor executor() {
    return ctx.executor();
  }

  @Override
  public void onDone(Runnable callback) {
    var unused = done.thenRun(callback);
  }
}
