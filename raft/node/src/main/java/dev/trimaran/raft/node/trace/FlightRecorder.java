package dev.trimaran.raft.node.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * A bounded in-memory buffer of the most recent trace lines. Memory is allocated on demand, up to a
 * fixed maximum. Each byte has an offset, counted from the first byte ever written. A reader can
 * therefore use an offset to fetch only the lines added since its last read. This class is
 * thread-safe.
 */
public final class FlightRecorder implements Consumer<String> {

  private static final int BLOCK_BYTES = 64 << 10;

  /**
   * A sequence of complete lines, each ending with a newline.
   *
   * @param next the offset for the next read
   */
  public record Part(byte[] lines, long next) {}

  /** A block of lines. Old lines are discarded one block at a time. */
  private record Block(long offset, ByteBuffer bytes) {}

  private final long maxBlocks;
  private final ArrayDeque<Block> blocks = new ArrayDeque<>();
  private long end;

  /**
   * Creates an empty recorder.
   *
   * @param maxBytes the maximum size in bytes, at least 128 KiB
   */
  public FlightRecorder(long maxBytes) {
    maxBlocks = maxBytes / BLOCK_BYTES;
    Checks.argument(maxBlocks >= 2, "a recorder must have at least 128 KiB");
  }

  /** Adds a line, given without its newline. Lines of 64 KiB or more are dropped. */
  @Override
  public synchronized void accept(String line) {
    byte[] bytes = line.getBytes(UTF_8);
    if (bytes.length >= BLOCK_BYTES) {
      return;
    }
    if (blocks.isEmpty() || blocks.getLast().bytes().remaining() <= bytes.length) {
      ByteBuffer buffer =
          blocks.size() < maxBlocks
              ? ByteBuffer.allocate(BLOCK_BYTES)
              : blocks.removeFirst().bytes().clear();
      blocks.add(new Block(end, buffer));
    }
    blocks.getLast().bytes().put(bytes).put((byte) '\n');
    end += bytes.length + 1;
  }

  /**
   * Returns the lines from {@code offset} onward. If some of those lines have already been
   * discarded, the result starts at the oldest remaining line. At most 64 KiB are returned, so that
   * writers are not blocked for long. The result is empty if there are no more lines.
   *
   * @param offset 0, or the {@code next} offset of a previous result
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

  /**
   * Writes all lines from {@code offset} onward to the stream, and returns the offset for the next
   * read.
   */
  public long writeTo(OutputStream out, long offset) throws IOException {
    Part part = from(offset);
    for (; part.lines().length > 0; part = from(part.next())) {
      out.write(part.lines());
    }
    return part.next();
  }
}
