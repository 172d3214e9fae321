package dev.trimaran.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.InProcessCluster;
import dev.trimaran.testsupport.Await;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class ClientLoopsTest {

  private final CompletableFuture<Executor> connectionLoop = new CompletableFuture<>();
  private final CompletableFuture<Integer> slicesBeforeRead = new CompletableFuture<>();
  private int slices;

  private final class Reader extends SimpleChannelInboundHandler<ByteBuf> {
    @Override
    public void channelActive(ChannelHandlerContext ctx) {
      connectionLoop.complete(ctx.executor());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf request) {
      slicesBeforeRead.complete(slices);
    }
  }

  private void writeSlice(Executor loop) {
    slices++;
    Await.pause(Duration.ofMillis(1));
    if (!slicesBeforeRead.isDone()) {
      loop.execute(() -> writeSlice(loop));
    }
  }

  @Test
  void readsARequestWhileTasksKeepSubmittingFurtherTasks() throws IOException {
    try (ClientLoops loops = ClientLoops.start();
        var client = new Socket()) {
      Channel listener =
          new ServerBootstrap()
              .group(loops.acceptor(), loops.group())
              .channel(loops.type())
              .childHandler(new Reader())
              .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .syncUninterruptibly()
              .channel();
      client.connect(listener.localAddress());
      Executor loop = InProcessCluster.join(connectionLoop);

      loop.execute(() -> {
        try {
          client.getOutputStream().write(1);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        writeSlice(loop);
      });

      assertThat(InProcessCluster.join(slicesBeforeRead)).isLessThanOrEqualTo(128);
    }
  }
}
