package dev.trimaran.benchmarks.cache.latency;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.chaos.process.resp.RespClient;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A command for a numbered hash, or for a numbered member of the sorted set. It is encoded by
 * overwriting the digits of a template, which allocates nothing.
 *
 * @param dueNanos the time from which the latency counts
 * @param isRetry whether a node has already redirected or postponed the request
 */
record Request(Kind kind, int number, long dueNanos, boolean isRetry) {

  static final String SORTED_SET = "ranking";

  private static final String DIGITS = "0".repeat(9);
  private static final String KEY = "session:" + DIGITS;
  private static final int GRID = 32;

  private static final Template READ = new Template(KEY, "HGETALL", KEY);
  private static final Template RANK =
      new Template("m" + DIGITS, "ZADD", SORTED_SET, DIGITS, "m" + DIGITS);
  private static final List<Template> WRITES =
      IntStream.range(0, GRID * GRID).mapToObj(Request::write).toList();

  enum Kind {
    READ,
    WRITE,
    RANK
  }

  Request(Kind kind, int number, long dueNanos) {
    this(kind, number, dueNanos, false);
  }

  /** A hash has two short fields, and one of 50 to about 3,000 bytes with a mean of 240 bytes. */
  private static Template write(int cell) {
    int row = cell / GRID;
    int column = cell % GRID;
    double exponent = (row + 0.5) * (column + 0.5) / (GRID * GRID);
    String cart = "c".repeat((int) (50 * Math.pow(64, exponent)));
    return new Template(
        KEY, "HSET", KEY, "user", "u1234567", "seen", "1700000000000000000", "cart", cart);
  }

  Request retry() {
    return new Request(kind, number, dueNanos, true);
  }

  /** Replaces the buffer's content with the command, and returns the slot of a hash's key. */
  int encode(ByteBuf heapBuffer) {
    Template template =
        switch (kind) {
          case READ -> READ;
          case WRITE -> WRITES.get(number % WRITES.size());
          case RANK -> RANK;
        };
    heapBuffer.clear().writeBytes(template.bytes);
    setDigits(heapBuffer, template.nameEnd, number);
    if (kind == Kind.RANK) {
      // The score changes with every write, because a server may skip a write that changes nothing.
      setDigits(heapBuffer, template.firstDigitsEnd, (dueNanos + number) & Long.MAX_VALUE);
      return 0;
    }
    int keyStart = heapBuffer.arrayOffset() + template.nameEnd - KEY.length();
    return Slots.of(heapBuffer.array(), keyStart, KEY.length());
  }

  private static void setDigits(ByteBuf out, int end, long number) {
    long rest = number;
    for (int i = 1; i <= DIGITS.length(); i++) {
      out.setByte(end - i, (int) ('0' + rest % 10));
      rest /= 10;
    }
  }

  /** An encoded command, with the offsets at which its numbered name and its first number end. */
  private static final class Template {
    final byte[] bytes;
    final int nameEnd;
    final int firstDigitsEnd;

    Template(String name, String... words) {
      bytes = RespClient.request(words);
      String text = new String(bytes, US_ASCII);
      nameEnd = text.indexOf(name) + name.length();
      firstDigitsEnd = text.indexOf(DIGITS) + DIGITS.length();
    }
  }
}
