package dev.trimaran.events.core.index;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.TextSizes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Serializes a full segment into an index file. The file has the following layout, in which {@code
 * ...} means repetition and numbers without a stated size are varints.
 *
 * <pre>
 *   file      = magic u64, version u32, block ..., directory, checksum u64, footer
 *   block     = (run ... | locations | term ...), checksum u64
 *   run       = stream hash u64, first revision, count, event offset u16 ...
 *   locations = first log entry, first event number, (log entry delta, revision) ...
 *   term      = hash u64, kind u8, name, count, (event offset u16 ... | 8 KiB bitmap)
 *   footer    = directory offset u32, directory size u32, file size u64, checksum u64, magic u64
 * </pre>
 *
 * <p>A run lists consecutive revisions of one stream. A block of locations gives the log locations
 * of 512 events. A term lists the events that have one type, category or tag, and uses the bitmap
 * if there are more than 4,096 such events.
 *
 * <p>The {@link SegmentDirectory directory} contains the location and first key of each block.
 * Blocks of locations have no key. In its place they have the latest creation time up to the end of
 * the block.
 */
public final class SegmentWriter {

  static final long MAGIC = 0x54524d4556494458L; // "TRMEVIDX"
  static final int VERSION = 2;
  static final int HEADER_BYTES = 12;
  static final int FOOTER_BYTES = 32;

  /** The target size of a block, which is about one file system page. A lookup reads one block. */
  static final int BLOCK_BYTES = 4096;

  static final int LOCATIONS_PER_BLOCK = 512;

  /** The maximum number of offsets stored as an array. Above this count, a bitmap is smaller. */
  static final int MAX_ARRAY_LENGTH = 4096;

  static final int BITMAP_WORDS = Segment.MAX_EVENTS / Long.SIZE;

  private static final int RUN_HEAD_BYTES = 24;

  private final OpenSegment segment;
  private final Encoder file;

  /** The offsets of all events, by stream and revision. */
  private final int[] sorted;

  private final SegmentDirectory.Builder directory;
  private Encoder block = new Encoder(BLOCK_BYTES + 64);

  private SegmentWriter(OpenSegment segment, long identity) {
    this.segment = segment;
    this.sorted = segment.streams().sorted();
    int streams = 0;
    for (int from = 0; from < sorted.length; from = endOfStream(from)) {
      streams++;
    }
    this.file = new Encoder(expectedBytes(segment, streams));
    long last = segment.locations(segment.end() - 1, 1).entry(segment.end() - 1);
    this.directory =
        new SegmentDirectory.Builder(
            new SegmentDirectory.Head(
                identity, segment.first(), segment.size(), last, segment.latestCreated()));
  }

  /** Estimates the size of the file, because a buffer that doubles needs three times as much. */
  private static int expectedBytes(OpenSegment segment, int streams) {
    long bytes = BLOCK_BYTES + 14L * streams + 7L * segment.size();
    for (Map.Entry<IndexTerm, Offsets> term : segment.postings().entrySet()) {
      bytes +=
          16
              + TextSizes.ofUtf8(term.getKey().name())
              + 2L * Math.min(MAX_ARRAY_LENGTH, term.getValue().size());
    }
    return (int) Math.min(bytes + bytes / 64, Integer.MAX_VALUE / 2);
  }

  /**
   * Returns the bytes of the index file. The segment must not be empty.
   *
   * @param identity the identity of the indexed log, which lets a node reject a file that belongs
   *     to another log
   */
  public static ByteBuffer write(OpenSegment segment, long identity) {
    Checks.argument(segment.size() > 0, "cannot write an index file for an empty segment");
    SegmentWriter writer = new SegmentWriter(segment, identity);
    writer.file.i64(MAGIC).i32(VERSION);
    writer.streams();
    writer.places();
    writer.terms();
    return writer.finish();
  }

  private void streams() {
    int from = 0;
    while (from < sorted.length) {
      long hash = segment.streams().hash(sorted[from]);
      int end = endOfStream(from);
      stream(hash, from, end);
      from = end;
    }
    flush(Section.STREAMS);
  }

  /** Returns the next index of {@link #sorted} that has another stream hash. */
  private int endOfStream(int from) {
    long hash = segment.streams().hash(sorted[from]);
    int end = from + 1;
    while (end < sorted.length && segment.streams().hash(sorted[end]) == hash) {
      end++;
    }
    return end;
  }

  /** Writes the events that have one stream hash, sorted by revision and then by position. */
  private void stream(long hash, int start, int end) {
    int from = start;
    while (from < end) {
      int room = Math.max(1, (BLOCK_BYTES - block.size() - RUN_HEAD_BYTES) / Character.BYTES);
      long revision = segment.revision(sorted[from]);
      int to = from + 1;
      while (to < end
          && to - from < room
          && segment.revision(sorted[to]) == revision + (to - from)) {
        to++;
      }
      if (block.size() == 0) {
        directory.begin(Section.STREAMS, hash, revision);
      }
      block.i64(hash).varint(revision).varint(to - from);
      for (int i = from; i < to; i++) {
        u16(sorted[i]);
      }
      flushWhenFull(Section.STREAMS);
      from = to;
    }
  }

  private void places() {
    for (long at = segment.first(); at < segment.end(); at += LOCATIONS_PER_BLOCK) {
      EventLocations places = segment.locations(at, LOCATIONS_PER_BLOCK);
      int number = (int) (at - segment.first()) / LOCATIONS_PER_BLOCK;
      directory.begin(Section.PLACES, segment.latestCreatedThrough(number), 0);
      long entry = places.entry(at);
      block.varint(entry).varint(places.number(at));
      for (long position = at; position < places.end(); position++) {
        block.varint(places.entry(position) - entry).varint(places.revision(position));
        entry = places.entry(position);
      }
      flush(Section.PLACES);
    }
  }

  private void terms() {
    record Hashed(long hash, IndexTerm term, Offsets offsets) {}
    List<Hashed> terms = new ArrayList<>(segment.postings().size());
    segment
        .postings()
        .forEach((term, offsets) -> terms.add(new Hashed(term.hash(), term, offsets)));
    terms.sort(Comparator.comparingLong(Hashed::hash).thenComparing(Hashed::term));
    for (Hashed hashed : terms) {
      long hash = hashed.hash;
      if (block.size() == 0) {
        directory.begin(Section.TERMS, hash, 0);
      }
      block.i64(hash).u8(hashed.term.kind().ordinal()).string(hashed.term.name());
      postings(hashed.offsets);
      flushWhenFull(Section.TERMS);
    }
    flush(Section.TERMS);
  }

  private void postings(Offsets offsets) {
    block.varint(offsets.size());
    if (offsets.size() <= MAX_ARRAY_LENGTH) {
      for (int i = 0; i < offsets.size(); i++) {
        u16(offsets.get(i));
      }
      return;
    }
    long[] bitmap = new long[BITMAP_WORDS];
    for (int i = 0; i < offsets.size(); i++) {
      bitmap[offsets.get(i) >>> 6] |= 1L << offsets.get(i);
    }
    for (long word : bitmap) {
      block.i64(word);
    }
  }

  private void u16(int value) {
    block.u8(value >>> 8).u8(value);
  }

  private void flushWhenFull(Section section) {
    if (block.size() >= BLOCK_BYTES - RUN_HEAD_BYTES) {
      flush(section);
    }
  }

  private void flush(Section section) {
    if (block.size() > 0) {
      int at = file.size();
      append(block);
      directory.end(section, at, file.size() - at);
      block = new Encoder(BLOCK_BYTES + 64);
    }
  }

  private ByteBuffer finish() {
    int at = file.size();
    Encoder encoded = new Encoder(1 << 16);
    directory.build().encode(encoded);
    append(encoded);
    int length = file.size() - at;
    Encoder footer = new Encoder(FOOTER_BYTES);
    footer.i32(at).i32(length).i64((long) file.size() + FOOTER_BYTES);
    ByteBuffer footerFields = footer.toBuffer();
    writeRaw(footerFields);
    file.i64(Hashes.checksum(footerFields)).i64(MAGIC);
    return file.toBuffer();
  }

  private void append(Encoder part) {
    ByteBuffer bytes = part.toBuffer();
    writeRaw(bytes);
    file.i64(Hashes.checksum(bytes));
  }

  private void writeRaw(ByteBuffer bytes) {
    ByteBuffer rest = bytes.duplicate();
    while (rest.remaining() >= Long.BYTES) {
      file.i64(rest.getLong());
    }
    while (rest.hasRemaining()) {
      file.u8(rest.get());
    }
  }
}
