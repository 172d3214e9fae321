package dev.trimaran.events.core.index;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of contents of an index file. It contains the location of each block, and the first key
 * in each block (called the block's <em>fence</em>).
 */
public final class SegmentDirectory {

  /** The offset and length of a block in the file. The length includes the block's checksum. */
  public record Block(int offset, int bytes) {}

  /** The footer of an index file. */
  public record Footer(int directoryOffset, int directoryBytes, long fileBytes) {}

  /**
   * Identifies the segment.
   *
   * @param identity the identity of the indexed log
   * @param first the position of the first event
   * @param size the number of events
   * @param lastEntry the index of the log entry that contains the last event
   * @param latestCreated the latest creation time of any event in the segment
   */
  record Head(long identity, long first, int size, long lastEntry, long latestCreated) {}

  /** The blocks of a section, and their first keys. */
  private record Fences(Block[] blocks, long[] hashes, long[] revisions) {}

  /** Length of the footer, at the end of the file. */
  public static final int FOOTER_BYTES = SegmentWriter.FOOTER_BYTES;

  private static final int OVERHEAD_BYTES = 512;
  private static final int BYTES_PER_BLOCK = 44;

  private final Head head;
  private final List<Fences> sections;

  private SegmentDirectory(Head head, List<Fences> sections) {
    this.head = head;
    this.sections = sections;
  }

  /**
   * Decodes the footer from the last {@link #FOOTER_BYTES} bytes of a file. The footer gives the
   * location of the directory.
   */
  public static Footer footer(ByteBuffer bytes) throws DecodeException {
    Decoder in = new Decoder(bytes);
    Footer footer = new Footer(in.i32(), in.i32(), in.i64());
    long checksum = in.i64();
    boolean valid =
        in.i64() == SegmentWriter.MAGIC
            && checksum == Hashes.checksum(bytes.slice(bytes.position(), 16));
    if (!valid) {
      throw new DecodeException("the footer of the index file is corrupt", 0);
    }
    in.end();
    return footer;
  }

  /**
   * Decodes the directory.
   *
   * @param bytes the range of the file that the footer points to, including the checksum
   * @throws DecodeException if the directory is corrupt or belongs to another log
   */
  public static SegmentDirectory decode(ByteBuffer bytes, long identity) throws DecodeException {
    Decoder in = new Decoder(verify(bytes));
    int version = in.i32();
    if (version != SegmentWriter.VERSION) {
      throw new DecodeException("unknown index file version " + version, 0);
    }
    Head head = new Head(in.i64(), in.varint(), in.i32(), in.varint(), in.i64());
    if (head.identity != identity) {
      throw new DecodeException("the index file belongs to another log", 0);
    }
    if (head.first < 0 || head.size <= 0 || head.size > Segment.MAX_EVENTS) {
      throw new DecodeException(
          "invalid segment: " + head.size + " events starting at position " + head.first, 0);
    }
    List<Fences> sections = new ArrayList<>();
    for (Section _ : Section.values()) {
      sections.add(fences(in));
    }
    in.end();
    return new SegmentDirectory(head, sections);
  }

  /**
   * Verifies a block's checksum and returns its content.
   *
   * @throws DecodeException if the checksum does not match
   */
  public static ByteBuffer verify(ByteBuffer bytes) throws DecodeException {
    int length = bytes.remaining() - Long.BYTES;
    if (length < 0) {
      throw new DecodeException("the block is too short: " + bytes.remaining() + " bytes", 0);
    }
    ByteBuffer content = bytes.slice(bytes.position(), length);
    if (bytes.getLong(bytes.position() + length) != Hashes.checksum(content)) {
      throw new DecodeException("checksum mismatch", 0);
    }
    return content;
  }

  /** Returns the position of the segment's first event. */
  public long first() {
    return head.first;
  }

  /** Returns the number of events in the segment. */
  public int size() {
    return head.size;
  }

  /** Returns the latest creation time of any event in the segment, in milliseconds since 1970. */
  public long latestCreated() {
    return head.latestCreated;
  }

  /** Returns the location of a block in the file. */
  public Block block(Section section, int number) {
    return fences(section).blocks[number];
  }

  /** Returns the number of blocks in a section. */
  public int blocks(Section section) {
    return fences(section).blocks.length;
  }

  public long heapBytes() {
    long bytes = OVERHEAD_BYTES;
    for (Fences fences : sections) {
      bytes += (long) fences.blocks.length * BYTES_PER_BLOCK;
    }
    return bytes;
  }

  int countCreatedBefore(long millis) {
    Fences places = fences(Section.PLACES);
    int blocks = 0;
    while (blocks < places.blocks.length && places.hashes[blocks] < millis) {

      blocks++;
    }
    return Math.min(head.size, blocks * SegmentWriter.LOCATIONS_PER_BLOCK);
  }

  /**
   * Returns the number of the first block that can contain the key {@code (hash, revision)}. All
   * greater keys are in that block or in later blocks.
   */
  int firstBlock(Section section, long hash, long revision) {
    Fences fences = fences(section);
    int low = 0;
    int high = fences.blocks.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(fences, middle, hash, revision) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return Math.max(0, low - 1);
  }

  /** Returns whether all keys in a block are greater than the given key. */
  boolean isBeyond(Section section, int number, long hash, long revision) {
    return compare(fences(section), number, hash, revision) > 0;
  }

  private static int compare(Fences fences, int number, long hash, long revision) {
    int order = Long.compare(fences.hashes[number], hash);
    return order == 0 ? Long.compare(fences.revisions[number], revision) : order;
  }

  private Fences fences(Section section) {
    return sections.get(section.ordinal());
  }

  void encode(Encoder out) {
    out.i32(SegmentWriter.VERSION).i64(head.identity).varint(head.first);
    out.i32(head.size).varint(head.lastEntry).i64(head.latestCreated);
    for (Section section : Section.values()) {
      Fences fences = fences(section);
      out.varint(fences.blocks.length);
      for (int i = 0; i < fences.blocks.length; i++) {
        out.i32(fences.blocks[i].offset).i32(fences.blocks[i].bytes);
        out.i64(fences.hashes[i]).i64(fences.revisions[i]);
      }
    }
  }

  private static Fences fences(Decoder in) throws DecodeException {
    int count = in.count(24);
    Fences fences = new Fences(new Block[count], new long[count], new long[count]);
    for (int i = 0; i < count; i++) {
      fences.blocks[i] = new Block(in.i32(), in.i32());
      fences.hashes[i] = in.i64();
      fences.revisions[i] = in.i64();
    }
    return fences;
  }

  /** Collects the blocks as they are written. */
  static final class Builder {

    private final Head head;
    private final List<Blocks> sections = new ArrayList<>();

    Builder(Head head) {
      this.head = head;
      for (Section _ : Section.values()) {
        sections.add(new Blocks(new ArrayList<>(), new ArrayList<>()));
      }
    }

    /** Records the first key of the next block to be written. */
    void begin(Section section, long hash, long revision) {
      sections.get(section.ordinal()).keys.add(new long[] {hash, revision});
    }

    void end(Section section, int offset, int bytes) {
      sections.get(section.ordinal()).written.add(new Block(offset, bytes));
    }

    SegmentDirectory build() {
      return new SegmentDirectory(head, sections.stream().map(Blocks::fences).toList());
    }

    private record Blocks(List<long[]> keys, List<Block> written) {

      Fences fences() {
        Checks.that(keys.size() == written.size(), "each block must have a fence");
        return new Fences(
            written.toArray(Block[]::new),
            keys.stream().mapToLong(key -> key[0]).toArray(),
            keys.stream().mapToLong(key -> key[1]).toArray());
      }
    }
  }
}
