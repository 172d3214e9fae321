package dev.trimaran.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.server.admission.Admission;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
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
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Probes that start with HTTP/2, as curl does over TLS or with {@code --http2-prior-knowledge}. */
class Http2RequestsTest {

  private static final HttpGuard GUARD =
      (path, authorization) ->
          CompletableFuture.completedFuture(
              !path.equals("/secret") || authorization.equals("Basic me"));

  private final MultiThreadIoEventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final CompletableFuture<HttpReply> late = new CompletableFuture<>();
  private Server server;
  private Channel connection;

  @BeforeEach
  void start() throws IOException {
    HttpRoutes routes =
        new HttpRoutes(
            Map.of(
                "/hello",
                query -> CompletableFuture.completedFuture(HttpReply.text(200, "hi " + query)),
                "/secret",
                query -> CompletableFuture.completedFuture(HttpReply.text(200, "told")),
                "/late",
                query -> late,
                "/broken",
                query -> CompletableFuture.failedFuture(new IllegalStateException("planted"))),
            GUARD);
    server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress("127.0.0.1", 0),
                new SharedPort(
                        routes,
                        HttpLimits.DEFAULT,
                        Optional.empty(),
                        new Admission(MemoryAccount.forRoles()),
                        Map.of())
                    .credentials(PortTls.NONE))
            .directExecutor()
            .build()
            .start();
    connection =
        new Bootstrap()
            .group(loops)
            .channel(NioSocketChannel.class)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel.pipeline().addLast(Http2FrameCodecBuilder.forClient().build());
                    channel
                        .pipeline()
                        .addLast(new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
                  }
                })
            .connect("127.0.0.1", server.getPort())
            .syncUninterruptibly()
            .channel();
  }

  @AfterEach
  void stop() {
    connection.close().syncUninterruptibly();
    loops.shutdownGracefully();
    server.shutdownNow();
  }

  private record Answer(Http2Headers headers, String body) {

    String status() {
      return String.valueOf(headers.status());
    }
  }

  /** Collects the response of one stream until the server closes the stream. */
  private static final class Reader extends SimpleChannelInboundHandler<Http2StreamFrame> {

    private final CompletableFuture<Answer> answer = new CompletableFuture<>();
    private final StringBuilder body = new StringBuilder();
    private Http2Headers headers = new DefaultHttp2Headers();

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Http2StreamFrame frame) {
      boolean ended = false;
      if (frame instanceof Http2HeadersFrame first) {
        headers = first.headers();
        ended = first.isEndStream();
      } else if (frame instanceof Http2DataFrame data) {
        body.append(data.content().toString(StandardCharsets.UTF_8));
        ended = data.isEndStream();
      }
      if (ended) {
        answer.complete(new Answer(headers, body.toString()));
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
      answer.completeExceptionally(new IOException("the stream ended without an answer"));
    }
  }

  private CompletableFuture<Answer> send(Http2Headers headers, String body) {
    Reader reader = new Reader();
    Channel stream =
        new Http2StreamChannelBootstrap(connection)
            .handler(reader)
            .open()
            .syncUninterruptibly()
            .getNow();
    stream.write(new DefaultHttp2HeadersFrame(headers, body.isEmpty()));
    if (!body.isEmpty()) {
      stream.write(
          new DefaultHttp2DataFrame(Unpooled.copiedBuffer(body, StandardCharsets.UTF_8), false));
    }
    stream.flush();
    return reader.answer.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static Http2Headers request(String method, String path) {
    return new DefaultHttp2Headers().method(method).path(path).scheme("http").authority("x");
  }

  private Answer ask(String method, String path) {
    return send(request(method, path), "").join();
  }

  @Test
  void servesTheSameRoutesOverHttp2AsOverHttp1() {
    Answer hello = ask("GET", "/hello?you");
    assertThat(hello.status()).isEqualTo("200");
    assertThat(hello.body()).isEqualTo("hi you");
    assertThat(hello.headers().get("content-type")).hasToString("text/plain; charset=utf-8");
    Answer head = ask("HEAD", "/hello?you");
    assertThat(head.status()).isEqualTo("200");
    assertThat(head.body()).isEmpty();
    assertThat(head.headers().get("content-length")).hasToString("6");
    assertThat(ask("GET", "/x").body()).contains("available paths: /broken /hello");
    assertThat(ask("GET", "/broken").status()).isEqualTo("500");
    assertThat(ask("DELETE", "/hello").status()).isEqualTo("405");
  }

  @Test
  void aProtectedPathRequiresAuthentication() {
    Answer refused = ask("GET", "/secret");
    assertThat(refused.status()).isEqualTo("401");
    assertThat(refused.headers().get("www-authenticate")).hasToString("Basic realm=\"trimaran\"");
    Http2Headers login = request("GET", "/secret").set("authorization", "Basic me");
    assertThat(send(login, "").join().body()).isEqualTo("told");
  }

  @Test
  void aSlowResponseDoesNotBlockOtherStreams() {
    CompletableFuture<Answer> slow = send(request("GET", "/late"), "");
    assertThat(ask("GET", "/hello?1").body()).isEqualTo("hi 1");
    assertThat(slow).isNotDone();
    late.complete(HttpReply.text(200, "at last"));
    assertThat(slow.join().body()).isEqualTo("at last");
  }

  /** The server ignores the body of a GET request, and does not wait for it. */
  @Test
  void respondsToAnUnfinishedRequestAndKeepsTheConnectionOpen() {
    assertThat(send(request("GET", "/hello?1"), "a body").join().body()).isEqualTo("hi 1");
    assertThat(ask("GET", "/hello?2").body()).isEqualTo("hi 2");
  }

  @Test
  void aCanceledStreamDoesNotAffectOtherStreams() {
    Reader reader = new Reader();
    Channel stream =
        new Http2StreamChannelBootstrap(connection)
            .handler(reader)
            .open()
            .syncUninterruptibly()
            .getNow();
    stream
        .writeAndFlush(new DefaultHttp2HeadersFrame(request("GET", "/late"), true))
        .syncUninterruptibly();
    stream.close().syncUninterruptibly();
    assertThat(ask("GET", "/hello?1").body()).isEqualTo("hi 1");
    late.complete(HttpReply.text(200, "too late"));
    assertThat(ask("GET", "/hello?2").body()).isEqualTo("hi 2");
  }

  @Test
  void grpcCallsReachTheGrpcServer() {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().build();
    try {
      KVGrpc.newBlockingStub(channel).put(PutRequest.getDefaultInstance());
      throw new AssertionError("there is no such service");
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
    } finally {
      channel.shutdownNow();
    }
  }
}
