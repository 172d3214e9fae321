package dev.trimaran.server.http;

import com.google.common.primitives.Longs;
import dev.trimaran.server.admission.ClientConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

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

  private final RequestBody body;

  /** The bytes that keep the flow-control window closed while the body waits for memory. */
  private int withheldBytes;

  private boolean headersSent;

  Http2Post(
      ChannelHandlerContext ctx,
      Http2ConnectionHandler connection,
      int stream,
      String path,
      Http2Headers requestHeaders,
      HttpPostHandler handler,
      int maxBodyBytes) {
    this.ctx = ctx;
    this.connection = connection;
    this.stream = stream;
    this.path = path;
    body =
        new RequestBody(
            ClientConnection.of(ctx.channel()),
            declaredLength(requestHeaders),
            maxBodyBytes,
            new Upload(handler));
    for (Map.Entry<CharSequence, CharSequence> header : requestHeaders) {
      headers.putIfAbsent(header.getKey().toString(), header.getValue().toString());
    }
  }

  /** Netty has validated the header, and checks that the body matches it. */
  private static long declaredLength(Http2Headers headers) {
    CharSequence text = headers.get(HttpHeaderNames.CONTENT_LENGTH);
    Long length = text == null ? null : Longs.tryParse(text.toString());
    return length == null ? -1 : length;
  }

  /** Adds data to the body, and returns how many bytes to give back to the flow-control window. */
  int receive(ByteBuf data, boolean end) {
    body.receive(data.duplicate(), end);
    if (body.isWaiting()) {
      withheldBytes += data.readableBytes();
      return 0;
    }
    return data.readableBytes();
  }

  /** Called when the response is complete, or the client has canceled it or disconnected. */
  void closed() {
    body.close();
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
    var _ = done.thenRun(callback);
  }

  private final class Upload implements RequestBody.Listener {
    private final HttpPostHandler handler;

    Upload(HttpPostHandler handler) {
      this.handler = handler;
    }

    @Override
    public void complete(byte[] bytes) {
      RouteHandler.post(handler, path, headers, ctx.channel(), bytes, Http2Post.this);
      body.close();
    }

    @Override
    public void rejected(HttpReply reply) {
      sendWhole(reply);
      resumed();
    }

    @Override
    public void resumed() {
      int bytes = withheldBytes;
      withheldBytes = 0;
      try {
        connection
            .decoder()
            .flowController()
            .consumeBytes(connection.connection().stream(stream), bytes);
        ctx.flush();
      } catch (Http2Exception e) {
        connection.onError(ctx, false, e);
      }
    }
  }
}
