package dev.trimaran.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.server.admission.Admission;
import dev.trimaran.server.http.HttpPostHandler.ResponseStream;
import io.grpc.Attributes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests connections with a long-running request, such as a watch or a wait for a lock. */
class LongRequestTest {

  private static final String POST = "POST /wait HTTP/1.1\r\nContent-Length: 0\r\n\r\n";

  private final List<ResponseStream> open = new ArrayList<>();
  private final EmbeddedChannel connection = connect();

  private EmbeddedChannel connect() {
    var posts =
        new HttpPostHandler() {
          @Override
          public boolean serves(String path) {
            return true;
          }

          @Override
          public void post(
              String path,
              Map<String, String> headers,
              Attributes connection,
              byte[] body,
              ResponseStream answer) {
            open.add(answer);
          }
        };
    var routes = new HttpRoutes(Map.of(), HttpGuard.OPEN, posts);
    return new EmbeddedChannel(
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel added) {
            new Admission(MemoryAccount.forRoles()).admit(added, false);
            HttpPipeline.addRoutes(added.pipeline(), HttpLimits.DEFAULT, routes);
          }
        });
  }

  @AfterEach
  void release() {
    connection.finishAndReleaseAll();
  }

  private void send(String text) {
    connection.writeInbound(Unpooled.copiedBuffer(text, ISO_8859_1));
  }

  private String written() {
    ByteBuf bytes = connection.readOutbound();
    try {
      return bytes.toString(ISO_8859_1);
    } finally {
      bytes.release();
    }
  }

  /** Without epoll, only a read reveals that the client has disconnected. */
  @Test
  void readingContinuesUntilAnotherRequestArrives() {
    send(POST);
    assertThat(connection.config().isAutoRead()).isTrue();
    send(POST);
    assertThat(connection.config().isAutoRead()).isFalse();
    open.getFirst().sendWhole(HttpReply.json(200, "{}"));
    assertThat(open).hasSize(2);
    assertThat(connection.config().isAutoRead()).isTrue();
  }

  @Test
  void keepsReadingDuringAStreamedResponseButDropsPipelinedRequests() {
    send(POST + POST);
    open.getFirst().sendChunk(new byte[] {'1'});
    connection.runPendingTasks();
    send(POST);
    assertThat(connection.config().isAutoRead()).isTrue();
    open.getFirst().end();
    connection.runPendingTasks();
    assertThat(connection.isOpen()).isFalse();
    assertThat(open).hasSize(1);
  }

  @Test
  void theIdleTimeoutDoesNotApplyWhileAResponseIsPending() {
    send(POST);
    connection.pipeline().fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT);
    assertThat(connection.isOpen()).isTrue();
    open.getFirst().sendWhole(HttpReply.json(200, "{}"));
    connection.pipeline().fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT);
    assertThat(connection.isOpen()).isFalse();
  }

  @Test
  void aStoppingServerAnswersBeforeItCloses() {
    send(POST);
    var closed = connection.pipeline().close();
    assertThat(closed.isDone()).isFalse();
    open.getFirst().sendWhole(HttpReply.json(200, "{}"));
    assertThat(written()).startsWith("HTTP/1.1 200");
    assertThat(closed.isSuccess()).isTrue();
  }

  @Test
  void keepAliveIsConfirmedToAClientOfHttp10() {
    send("POST /wait HTTP/1.0\r\nConnection: keep-alive\r\nContent-Length: 0\r\n\r\n");
    open.getFirst().sendWhole(HttpReply.json(200, "{}"));
    assertThat(written()).contains("connection: keep-alive");
  }
}
