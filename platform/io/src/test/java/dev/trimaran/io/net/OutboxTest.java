package dev.trimaran.io.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutboxTest {

  private static final int LARGE_BYTES = 4 << 20;

  private final EmbeddedChannel loop = new EmbeddedChannel();
  private final Outbox outbox = new Outbox(loop.eventLoop(), 2 * LARGE_BYTES);
  private final ByteBuffer large = ByteBuffer.allocate(LARGE_BYTES);
  private final ByteBuffer small = ByteBuffer.wrap(new byte[] {1, 2, 3});
  private final EmbeddedChannel stalled =
      new EmbeddedChannel(
          new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {}
          });

  @BeforeEach
  void sendToAStalledPeer() {
    new Random(1).nextBytes(large.array());
    outbox.channel(stalled);
    outbox.add(LARGE_BYTES, large.slice(0, 5), large.slice(5, 0), large.duplicate().position(5));
    outbox.add(small.remaining(), small);
    loop.runPendingTasks();
  }

  @Test
  void copiesALargeFrameOnlyAsTheSocketDrains() throws ProtocolException {
    assertThat(stalled.bytesBeforeWritable()).isBetween(1L, LARGE_BYTES / 4L);

    stalled.pipeline().removeFirst();
    stalled.flush();

    assertThat(frames(stalled)).containsExactly(large, small);
    assertThat(outbox.queuedBytes()).isZero();
  }

  @Test
  void aNewConnectionStartsWithAWholeFrame() throws ProtocolException {
    var next = new EmbeddedChannel();

    outbox.channel(next);
    stalled.close();

    assertThat(frames(next)).containsExactly(small);
    assertThat(outbox.queuedBytes()).isZero();
  }

  private List<ByteBuffer> frames(EmbeddedChannel channel) throws ProtocolException {
    loop.runPendingTasks();
    var reader = new FrameReader(LARGE_BYTES);
    List<ByteBuffer> frames = new ArrayList<>();
    for (ByteBuf bytes = channel.readOutbound(); bytes != null; bytes = channel.readOutbound()) {
      while (bytes.isReadable()) {
        if (reader.next(bytes) instanceof ByteBuffer frame) {
          frames.add(frame);
        }
      }
      bytes.release();
    }
    return frames;
  }
}
