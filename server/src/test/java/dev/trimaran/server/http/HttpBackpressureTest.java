package dev.trimaran.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.server.admission.Admission;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The server applies backpressure to a client that sends requests faster than they are served. */
class HttpBackpressureTest {

  private static final String SLOW = "GET /slow HTTP/1.1\r\nHost: x\r\n\r\n";

  private final List<CompletableFuture<HttpReply>> asked = new ArrayList<>();
  private int reads;

  private EmbeddedChannel connection() {
    HttpRoutes routes =
        new HttpRoutes(
            Map.of(
                "/slow",
                query -> {
                  CompletableFuture<HttpReply> answer = new CompletableFuture<>();
                  asked.add(answer);
                  return answer;
                }));
    var socket =
        new ChannelOutboundHandlerAdapter() {
          @Override
          public void read(ChannelHandlerContext ctx) {
            reads++;
            ctx.read();
          }
        };
    return new EmbeddedChannel(
        socket,
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel added) {
            new Admission(MemoryAccount.forRoles()).admit(added, false);
            HttpPipeline.addRoutes(added.pipeline(), HttpLimits.DEFAULT, routes);
          }
        });
  }

  private static void send(EmbeddedChannel connection, String text) {
    connection.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1));
  }

  private static String answer(EmbeddedChannel connection) {
    ByteBuf told = Unpooled.buffer();
    for (ByteBuf part = connection.readOutbound(); part != null; part = connection.readOutbound()) {
      told.writeBytes(part);
      part.release();
    }
    return told.toString(StandardCharsets.ISO_8859_1);
  }

  @Test
  void nothingIsReadWhileARequestIsOpen() {
    EmbeddedChannel connection = connection();
    send(connection, SLOW + SLOW);
    int before = reads;
    assertThat(connection.config().isAutoRead()).isFalse();

    // A partial request makes the codec ask for more input.
    send(connection, "POST /slow HTTP/1.1\r\nContent-Length: 5\r\n\r\nab");
    assertThat(reads).isEqualTo(before);

    asked.getFirst().complete(HttpReply.text(200, "first"));
    assertThat(answer(connection)).startsWith("HTTP/1.1 200").endsWith("first");
    assertThat(connection.config().isAutoRead()).isFalse();
    asked.getLast().complete(HttpReply.text(200, "second"));
    assertThat(answer(connection)).endsWith("second");
    assertThat(connection.config().isAutoRead()).isTrue();
    assertThat(reads).isGreaterThan(before);
    send(connection, "cde" + SLOW);
    assertThat(answer(connection)).startsWith("HTTP/1.1 405");
    assertThat(asked).hasSize(3);
    connection.close();
  }
}
