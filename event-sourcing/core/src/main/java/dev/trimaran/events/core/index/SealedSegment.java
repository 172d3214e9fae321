package dev.trimaran.events.core.index;

import dev.trimaran.base.Checks;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A full index segment that is stored in a file. The file's table of contents ({@link
 * SegmentDirectory}) and its blocks are read on demand.
 *
 * @param <X> the exception thrown when a read fails
 */
public record SealedSegment<X extends Exception>(
    long first, int size, long latestCreated, Blocks<X> blocks) implements Segment<X> {

  /** Reads the blocks of the file. */
  public interface Blocks<X extends Exception> {

    /** Returns the {@link SegmentDirectory#verify verified} content of a block. */
    ByteBuffer read(SegmentDirectory.Block block) throws X;

    SegmentDirectory directory() throws X;
  }

  /**
   * Describes where a block lists the events that have one term: the number of events and the
   * offset of the list.
   */
  private record Posting(ByteBuffer block, int count, int dataOffset) {}

  @Override
  public int countCreatedBefore(long millis) throws X {
    return blocks.directory().countCreatedBefore(millis);
  }

  @Override
  public void find(long streamHash, Candidates into) throws X {
    SegmentDirectory directory = blocks.directory();
    int count = directory.blocks(Section.STREAMS);
    int number = directory.firstBlock(Section.STREAMS, streamHash, into.low());
    while (number < count
        && !directory.isBeyond(Section.STREAMS, number, streamHash, into.high())) {
      scanRuns(read(Section.STREAMS, number), streamHash, into);
      number++;
    }
  }

  private void scanRuns(ByteBuffer block, long streamHash, Candidates into) {
    while (block.hasRemaining()) {
      long hash = block.getLong();
      if (hash > streamHash) {
        return;
      }
      long revision = varint(block);
      int count = (int) varint(block);
      int dataOffset = block.position();
      if (hash == streamHash) {
        int from = (int) Math.clamp(into.low() - revision, 0L, (long) count);
        for (int i = from; i < count && revision + i <= into.high(); i++) {
          into.add(revision + i, first() + block.getChar(dataOffset + i * Character.BYTES));
        }
      }
      block.position(dataOffset + count * Character.BYTES);
    }
  }

  @Override
  public EventLocations locations(long from, int max) throws X {
    Checks.argument(
        from >= first() && from < end() && max > 0, "the position must be in this segment");
    int offset = (int) (from - first());
    int skip = offset % SegmentWriter.LOCATIONS_PER_BLOCK;
    int count = (int) Math.min(end() - from, SegmentWriter.LOCATIONS_PER_BLOCK - (long) skip);
    count = Math.min(count, max);
    var block = new Varints(read(Section.PLACES, offset / SegmentWriter.LOCATIONS_PER_BLOCK));
    long entry = block.next();
    // Start one lower, because the loop adds 1 for the first event, whose entry delta is 0.
    int number = (int) block.next() - 1;
    long[] entries = new long[count];
    int[] numbers = new int[count];
    long[] revisions = new long[count];
    for (int i = 0; i < skip + count; i++) {
      long entryDelta = block.next();
      entry += entryDelta;
      number = entryDelta == 0 ? number + 1 : 0;
      long revision = block.next();
      if (i >= skip) {
        entries[i - skip] = entry;
        numbers[i - skip] = number;
        revisions[i - skip] = revision;
      }
    }
    return new EventLocations(from, entries, numbers, revisions);
  }

  @Override
  public int count(IndexTerm term) throws X {
    Posting posting = posting(term);
    return posting == null ? 0 : posting.count;
  }

  @Override
  public long[] positions(IndexTerm term, int skip, int max) throws X {
    Posting posting = posting(term);
    int count = posting == null ? 0 : Math.clamp(posting.count - (long) skip, 0, max);
    long[] found = new long[count];
    if (posting == null || count == 0) {
      return found;
    }
    if (posting.count <= SegmentWriter.MAX_ARRAY_LENGTH) {
      for (int i = 0; i < count; i++) {
        found[i] =
            first() + posting.block.getChar(posting.dataOffset + (skip + i) * Character.BYTES);
      }
    } else {
      fromBitmap(posting, skip, found);
    }
    return found;
  }

  @Override
  public int rank(IndexTerm term, long position) throws X {
    Posting posting = posting(term);
    if (posting == null) {
      return 0;
    }
    int offset = (int) Math.clamp(position - first(), 0L, (long) size());
    if (posting.count <= SegmentWriter.MAX_ARRAY_LENGTH) {
      int low = 0;
      int high = posting.count;
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (posting.block.getChar(posting.dataOffset + middle * Character.BYTES) < offset) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low;
    }
    int rank = 0;
    for (int word = 0; word < offset >>> 6; word++) {
      rank += Long.bitCount(posting.block.getLong(posting.dataOffset + word * Long.BYTES));
    }
    if ((offset & 63) != 0) {
      long bits = posting.block.getLong(posting.dataOffset + (offset >>> 6) * Long.BYTES);
      rank += Long.bitCount(bits & (1L << offset) - 1);
    }
    return rank;
  }

  private void fromBitmap(Posting posting, int skip, long[] found) {
    int word = 0;
    int remaining = skip;
    long bits = posting.block.getLong(posting.dataOffset);
    while (Long.bitCount(bits) <= remaining) {
      remaining -= Long.bitCount(bits);
      word++;
      bits = posting.block.getLong(posting.dataOffset + word * Long.BYTES);
    }
    for (; remaining > 0; remaining--) {
      bits &= bits - 1;
    }
    for (int i = 0; i < found.length; i++) {
      while (bits == 0) {
        word++;
        bits = posting.block.getLong(posting.dataOffset + word * Long.BYTES);
      }
      found[i] = first() + word * 64L + Long.numberOfTrailingZeros(bits);
      bits &= bits - 1;
    }
  }

  private @Nullable Posting posting(IndexTerm term) throws X {
    long termHash = term.hash();
    SegmentDirectory directory = blocks.directory();
    int blockCount = directory.blocks(Section.TERMS);
    int number = directory.firstBlock(Section.TERMS, termHash, 0);
    while (number < blockCount && !directory.isBeyond(Section.TERMS, number, termHash, 0)) {
      ByteBuffer block = read(Section.TERMS, number);
      while (block.hasRemaining()) {
        long hash = block.getLong();
        int kind = block.get();
        byte[] name = new byte[(int) varint(block)];
        block.get(name);
        int count = (int) varint(block);
        int dataOffset = block.position();
        if (hash == termHash && kind == term.kind().ordinal() && isName(name, term)) {
          return new Posting(block, count, dataOffset);
        }
        int bytes =
            count <= SegmentWriter.MAX_ARRAY_LENGTH
                ? count * Character.BYTES
                : SegmentWriter.BITMAP_WORDS * Long.BYTES;
        block.position(dataOffset + bytes);
      }
      number++;
    }
    return null;
  }

  private static boolean isName(byte[] name, IndexTerm term) {
    return new String(name, StandardCharsets.UTF_8).equals(term.name());
  }

  private ByteBuffer read(Section section, int number) throws X {
    return blocks.read(blocks.directory().block(section, number)).duplicate();
  }

  private static long varint(ByteBuffer block) {
    var cursor = new Varints(block);
    long value = cursor.next();
    block.position(cursor.offset);
    return value;
  }

  /** Decodes a run of varints. Its offset can stay in a register, unlike a buffer's position. */
  private static final class Varints {
    private final ByteBuffer block;
    private int offset;

    Varints(ByteBuffer block) {
      this.block = block;
      this.offset = block.position();
    }

    long next() {
      long result = block.get(offset++);
      if (result >= 0) {
        return result;
      }
      result &= 0x7f;
      for (int shift = 7; ; shift += 7) {
        byte next = block.get(offset++);
        result |= (long) (next & 0x7f) << shift;
        if (next >= 0) {
          return result;
        }
      }
    }
  }
}
