package dev.trimaran.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.server.admission.Admission;
import dev.trimaran.server.http.HttpPostHandler.ResponseStream;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** POST requests over HTTP/2 that are not gRPC calls. */
class Http2PostTest {

  private static final int MAX_BODY_BYTES = 200_000;
  private static final EventLoopGroup LOOP =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private static final BlockingQueue<HttpPostHandler.ResponseStream> STREAMS =
      new LinkedBlockingQueue<>();

  private static Server server;
  private static Channel connection;

  /** Echoes the length of a body and a header, or leaves the response to the test. */
  private static final class Handler implements HttpPostHandler {

    @Override
    public boolean serves(String path) {
      return path.equals("/echo") || path.equals("/stream");
    }

    @Override
    public void post(
        String path,
        Map<String, String> headers,
        Attributes connection,
        byte[] body,
        ResponseStream response) {
      if (path.equals("/echo")) {
        response.sendWhole(HttpReply.text(200, body.length + " " + headers.get("authorization")));
      } else {
        STREAMS.add(response);
      }
    }
  }

  @BeforeAll
  static void start() throws IOException {
    var port =
        new SharedPort(
            new HttpRoutes(Map.of(), HttpGuard.OPEN, new Handler()),
            HttpLimits.DEFAULT.withMaxBodyBytes(MAX_BODY_BYTES),
            Optional.empty(),
            new Admission(MemoryAccount.forRoles()),
            Map.of());
    server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress("127.0.0.1", 0), port.credentials(PortTls.NONE))
            .directExecutor()
            .build()
            .start();
    connection =
        new Bootstrap()
            .group(LOOP)
            .channel(NioSocketChannel.class)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel
                        .pipeline()
                        .addLast(
                            Http2FrameCodecBuilder.forClient().build(),
                            new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
                  }
                })
            .connect("127.0.0.1", server.getPort())
            .syncUninterruptibly()
            .channel();
  }

  @AfterAll
  static void stop() {
    LOOP.shutdownGracefully();
    server.shutdownNow();
  }

  /** One request. Its response is the status followed by the body. */
  private static final class Call extends SimpleChannelInboundHandler<Http2StreamFrame> {

    private final StringBuilder received = new StringBuilder();
    private final CompletableFuture<String> response = new CompletableFuture<>();
    private final Channel stream;

    Call(Http2Headers headers, int bodyBytes) {
      var opened = new Http2StreamChannelBootstrap(connection).handler(this).open();
      stream = opened.syncUninterruptibly().getNow();
      stream.write(new DefaultHttp2HeadersFrame(headers, bodyBytes == 0));
      if (bodyBytes > 0) {
        stream.write(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(new byte[bodyBytes]), true));
      }
      stream.flush();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Http2StreamFrame frame) {
      if (frame instanceof Http2HeadersFrame head) {
        received.append(head.headers().status()).append(' ');
      } else if (frame instanceof Http2DataFrame data) {
        received.append(data.content().toString(UTF_8));
        if (data.isEndStream()) {
          response.complete(received.toString());
        }
      }
    }
  }

  private static Http2Headers post(String path) {
    return new DefaultHttp2Headers().method("POST").path(path).scheme("http").authority("x");
  }

  @Test
  void theHandlerGetsTheHeadersAndTheWholeBody() {
    assertThat(new Call(post("/echo").set("authorization", "t"), MAX_BODY_BYTES).response.join())
        .isEqualTo("200 " + MAX_BODY_BYTES + " t");
    assertThat(new Call(post("/echo?x"), 0).response.join()).isEqualTo("200 0 null");
  }

  @Test
  void rejectsLargeBodiesAndCrossOriginRequests() {
    assertThat(new Call(post("/echo"), MAX_BODY_BYTES + 1).response.join()).startsWith("413 ");
    assertThat(new Call(post("/echo").set("origin", "http://example.org"), 1).response.join())
        .startsWith("403 ");
  }

  @Test
  void anUnknownPathIsNotFound() {
    assertThat(new Call(post("/other"), 1).response.join()).startsWith("404 ");
  }

  @Test
  void aStreamPausesUntilTheClientHasReadItsChunks() throws InterruptedException {
    var call = new Call(post("/stream"), 1);
    HttpPostHandler.ResponseStream response = STREAMS.take();
    response.sendChunk(new byte[300_000]).thenRun(response::end);
    assertThat(call.response.join()).hasSize("200 ".length() + 300_000);
  }

  @Test
  void aCanceledStreamNotifiesItsHandler() throws InterruptedException {
    var call = new Call(post("/stream"), 1);
    HttpPostHandler.ResponseStream response = STREAMS.take();
    var done = new CompletableFuture<Void>();
    response.onDone(() -> done.complete(null));
    call.stream.close();
    done.join();
  }

  @Test
  void anAbortedStreamEndsAndLeavesItsConnectionOpen() throws InterruptedException {
    var call = new Call(post("/stream"), 1);
    call.stream.config().setAutoRead(false);
    HttpPostHandler.ResponseStream response = STREAMS.take();
    var done = new CompletableFuture<Void>();
    response.onDone(() -> done.complete(null));
    CompletionStage<Void> sent = response.sendChunk(new byte[300_000]);
    response.abort();
    done.join();
    call.stream.close();
    assertThat(sent).isNotCompleted();
    assertThat(new Call(post("/echo"), 1).response.join()).startsWith("200 1");
  }
}
