package dev.trimaran.cache.core.protocol.reply;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** How a reply buffer retains, releases and limits its memory. */
final class ReplyMemoryTest {

  private final Reply reply = new Reply();

  @Test
  void reusesABufferThatGrewDuringABurst() {
    reply.raw(new byte[100_000]);
    byte[] grown = reply.array();
    reply.clear();
    reply.trim();
    reply.raw(new byte[100_000]);
    assertSame(grown, reply.array());
  }

  @Test
  void trimShrinksAnUnderusedBuffer() {
    reply.raw(new byte[100_000]);
    reply.clear();
    reply.trim();
    reply.raw(new byte[10]);
    reply.trim();
    assertEquals(Reply.INITIAL_BYTES, reply.array().length);
    assertEquals(10, reply.length());
  }

  @Test
  void theArrayOfALargeReplyIsNotKept() {
    reply.raw(new byte[300_000]);
    reply.clear();
    assertEquals(Reply.INITIAL_BYTES, reply.array().length);
  }

  @Test
  void outputBeyondTheLimitIsDiscardedAndMarkedAsOverflow() {
    Reply small = new Reply(10_000);
    small.array(3);
    small.bulk(new byte[9_000]);
    assertFalse(small.hasOverflowed());
    small.bulk(new byte[9_000]);
    assertTrue(small.hasOverflowed());
    for (int i = 0; i < 3_000; i++) {
      small.integer(i);
      small.bulk("text");
      small.error("x".repeat(2_000));
      small.number(0.5);
    }
    small.rewind(9_000);
    small.ok();
    assertEquals(Reply.INITIAL_BYTES, small.array().length);
    small.clear();
    small.ok();
    assertFalse(small.hasOverflowed());
    assertEquals("+OK\r\n", new String(small.array(), 0, small.length(), US_ASCII));
  }

  @Test
  void appendingAnOverflowedReplyPropagatesTheOverflow() {
    Reply part = new Reply(100);
    part.raw(new byte[101]);
    reply.append(part);
    assertTrue(reply.hasOverflowed());
  }
}
