package dev.trimaran.raft.node.wal;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes a replacement for a full log segment. The new file consists of the header, the batches of
 * entries, and the seal, which is the final batch that marks a segment as full.
 *
 * <p>The original segment may record several changes of term and vote. The new file records only
 * their final values, at the start of the first batch. The position does not matter, because
 * recovery always replays a whole segment.
 */
final class SegmentBuilder {

  /** An entry that is larger than this gets a batch of its own, and is not copied. */
  private static final int MAX_BATCH_BYTES = 256 << 10;

  private final SegmentHeader header;
  private final HardState state;
  private final int batchBytes;
  private BatchEncoder encoder = new BatchEncoder();
  private final IndexSampler indexSampler = new IndexSampler();
  private final List<EntryPosition> positions = new ArrayList<>();
  private long position;
  private long sequence;
  private int lastCrc;
  private long first;
  private long last;
  private boolean empty;

  SegmentBuilder(SegmentHeader header, HardState state, int batchBytes) {
    this.header = header;
    this.state = state;
    this.batchBytes = Math.min(batchBytes, MAX_BATCH_BYTES);
    this.sequence = header.firstSequence();
    this.lastCrc = header.previousCrc();
    encoder.clear();
    encoder.header(header);
    begin();
    encoder.hardState(state);
  }

  /** Returns the number of bytes produced so far. */
  long position() {
    return position;
  }

  /**
   * Returns whether the current batch is too full for the entry. If so, the caller must call {@link
   * #take} before adding the entry.
   */
  boolean isFull(Entry entry) {
    return !empty && encoder.batchBytes() + BatchEncoder.frameBytes(entry) > batchBytes;
  }

  /** Returns whether {@link #take} has entries, or the header of the segment, to return. */
  boolean hasOpenFrames() {
    return !empty || position == 0;
  }

  void add(Entry entry) {
    indexSampler.record(entry.index(), position + encoder.encodedBytes());
    if (entry.data().length > MAX_BATCH_BYTES) {
      encoder.externalEntry(entry);
    } else {
      encoder.entry(entry);
    }
    first = first == 0 ? entry.index() : first;
    last = entry.index();
    empty = false;
  }

  /** Finishes the current batch and returns its bytes. */
  List<ByteBuffer> take() {
    List<ByteBuffer> bytes = end();
    begin();
    return bytes;
  }

  /** Returns the seal batch, which ends the file. */
  ByteBuffer seal() {
    ByteBuffer pairs = ByteBuffer.allocate(positions.size() * 16);
    long nextOffset = 0;
    for (EntryPosition sample : positions) {
      if (sample.offset() >= nextOffset) {
        pairs.putLong(sample.index()).putLong(sample.offset());
        nextOffset = sample.offset() + Layout.INDEX_STEP_BYTES;
      }
    }
    byte[] hints = new byte[pairs.flip().remaining()];
    pairs.get(hints);
    encoder.index(last, hints);
    return end().getFirst();
  }

  /**
   * Returns the summary of the segment for its index file. The argument must be the bytes returned
   * by {@link #seal}.
   */
  SegmentSeal summary(ByteBuffer seal) {
    long at = position - seal.remaining();
    return new SegmentSeal(
        header.number(), header.salt(), first, last, state, at, sequence - 1, lastCrc);
  }

  OffsetIndex index() {
    return new OffsetIndex(positions);
  }

  private void begin() {
    encoder.begin(header.salt(), sequence, sequence - 1, lastCrc);
    empty = true;
  }

  private List<ByteBuffer> end() {
    lastCrc = encoder.finish();
    sequence++;
    position += encoder.encodedBytes();
    List<ByteBuffer> bytes = encoder.takeParts();
    positions.addAll(indexSampler.take(position));
    encoder = new BatchEncoder(); // The parts refer to the array of the old encoder.
    return bytes;
  }
}
