package dev.trimaran.cache.core.protocol.reply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.harness.CountingBudget;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client's buffer, which consists of shared chunks. */
final class ChunkedReplyTest {

  private final CountingBudget budget = new CountingBudget(Long.MAX_VALUE);

  @ParameterizedTest
  @ValueSource(ints = {0, 4096, 1 << 20})
  void holdsTheSameBytesAsAContiguousBuffer(int maxPrivateBytes) {
    Chunks store = new Chunks(budget, maxPrivateBytes);
    Reply staged = new Reply(Long.MAX_VALUE, store);
    Reply sent = new Reply(Long.MAX_VALUE, store);
    Reply expected = new Reply();
    for (int size = 0; size < 300_000; size += 1 + size / 8) {
      write(staged, size);
      write(expected, size);
      staged.moveTo(sent);
    }
    assertThat(
            Arrays.mismatch(
                sent.copy(0, sent.length()), Arrays.copyOf(expected.array(), expected.length())))
        .isEqualTo(-1);
    staged.close();
    sent.close();
    assertThat(budget.usedBytes()).isZero();
  }

  private static void write(Reply reply, int size) {
    byte[] value = new byte[size];
    for (int i = 0; i < size; i++) {
      value[i] = (byte) (i % 251);
    }
    reply.integer(size);
    int outer = reply.length();
    reply.bulk(value);
    int inner = reply.length();
    for (int i = 0; i < size % 300; i++) {
      reply.bulkInteger(i);
    }
    reply.arrayFrom(inner, size % 300);
    int discarded = reply.length();
    reply.bulk(value);
    reply.rewind(discarded);
    reply.arrayFrom(outer, 2);
  }

  @Test
  void aClosedBufferUsesNoMemoryForLaterOutput() {
    Reply reply = new Reply(Long.MAX_VALUE, new Chunks(budget, 1 << 20));
    reply.close();
    reply.clear();
    reply.bulk(new byte[100_000]);
    assertThat(reply.recover(0)).isFalse();
    assertThat(budget.usedBytes()).isZero();
  }
}
