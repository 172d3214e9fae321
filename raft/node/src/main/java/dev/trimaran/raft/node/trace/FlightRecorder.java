package dev.trimaran.raft.node.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Keeps the latest lines of traces in a fixed number of bytes, which it takes as they are needed.
 * Each byte ever written has an offset, so a reader asks for what has come since. For any thread.
 */
public final class FlightRecorder implements Consumer<String> {

  private static final int BLOCK_BYTES = 64 << 10;

  /**
   * Whole lines, each with its end.
   *
   * @param next the offset to read from next time
   */
  public record Part(byte[] lines, long next) {}

  /** Lines are forgotten a block at a time. */
  private record Block(long offset, ByteBuffer bytes) {}

  private final long mostBlocks;
  private final ArrayDeque<Block> blocks = new ArrayDeque<>();
  private long end;

  /**
   * Makes an empty one.
   *
   * @param mostBytes at least 128 KiB
   */
  public FlightRecorder(long mostBytes) {
    mostBlocks = mostBytes / BLOCK_BYTES;
    Checks.argument(mostBlocks >= 2, "a recorder must have at least 128 KiB");
  }

  /** Adds a line without its end; one of more than 64 KiB is dropped. */
  @Override
  public synchronized void accept(String line) {
    byte[] bytes = line.getBytes(UTF_8);
    if (bytes.length >= BLOCK_BYTES) {
      return;
    }
    if (blocks.isEmpty() || blocks.getLast().bytes().remaining() <= bytes.length) {
      ByteBuffer room =
          blocks.size() < mostBlocks
              ? ByteBuffer.allocate(BLOCK_BYTES)
              : blocks.removeFirst().bytes().clear();
      blocks.add(new Block(end, room));
    }
    blocks.getLast().bytes().put(bytes).put((byte) '\n');
    end += bytes.length + 1;
  }

  /**
   * The lines from an offset on, or from the oldest if that is later: 64 KiB at most, so that no
   * writer waits. Empty when there are no more.
   *
   * @param offset 0, or the {@code next} of a part
   */
  public synchronized Part from(long offset) {
    for (Block block : blocks) {
      int length = block.bytes().position();
      if (offset < block.offset() + length) {
        byte[] lines = new byte[length - (int) Math.max(0, offset - block.offset())];
        block.bytes().get(length - lines.length, lines);
        return new Part(lines, block.offset() + length);
      }
    }
    return new Part(new byte[0], end);
  }

  /** Writes all lines from an offset on, and returns the next offset. */
  public long writeTo(OutputStream out, long offset) throws IOException {
    Part part = from(offset);
    for (; part.lines().length > 0; part = from(part.next())) {
      out.write(part.lines());
    }
    return part.next();
  }
}
