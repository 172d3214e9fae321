package dev.trimaran.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HandshakeInputTest {
  private final MemoryAccount memory = new MemoryAccount(MemoryPlan.of(64 << 20, Set.of()));
  private final MemoryPool buffers = memory.pool(Purpose.RECEIVE_BUFFERS);
  private final EmbeddedChannel channel =
      new EmbeddedChannel(new HandshakeInput(new Admission(memory)));

  private void receive(int bytes) {
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
    channel.releaseInbound();
  }

  @Test
  void aLongHandshakeIsCountedUntilItsConnectionCloses() {
    receive(20_000);
    assertThat(buffers.usedBytes()).isEqualTo(40_000);
    assertThat(memory.usedBytes(Purpose.Kind.WORK)).isEqualTo(20_000);
    channel.finishAndReleaseAll();
    assertThat(Purpose.values()).allMatch(purpose -> memory.pool(purpose).usedBytes() == 0);
  }

  @Test
  void aFullNodeClosesOnlyALongHandshake() {
    buffers.add(buffers.availableBytes());
    receive(HandshakeInput.FREE_BYTES);
    assertThat(channel.isOpen()).isTrue();
    receive(1);
    assertThat(channel.isOpen()).isFalse();
  }
}
