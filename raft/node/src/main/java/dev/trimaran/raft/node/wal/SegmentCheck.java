package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.FileCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Verifies the header of a segment, and the checksum and sequence number of each batch. */
final class SegmentCheck implements FileCheck {

  /** The limit for a full segment, which must be readable up to its seal. */
  static final long UP_TO_SEAL = Long.MAX_VALUE;

  private final DiskFile file;
  private final long number;
  private final long limit;
  private final SegmentReader reader;
  private @Nullable SegmentHeader header;
  private long position;
  private long sequence;
  private boolean sealed;

  private SegmentCheck(DiskFile file, long number, long limit) throws IOException {
    this.file = file;
    this.number = number;
    this.limit = limit;
    this.reader = new SegmentReader(file, STEP_BYTES);
  }

  /** Opens a segment in order to verify the batches that start before {@code limit}. */
  static SegmentCheck open(Disk disk, long number, long limit) throws IOException {
    String path = Layout.path(number);
    if (!disk.exists(path)) {
      throw new DamagedFileException(path, 0, "it is missing");
    }
    DiskFile file = disk.open(path, Disk.IoQueue.BULK);
    try {
      return new SegmentCheck(file, number, limit);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  @Override
  public long step() throws IOException {
    long start = position;
    SegmentHeader verified = header == null ? readHeader() : header;
    while (!sealed && position < limit && position - start < STEP_BYTES) {
      SegmentReader.Batch batch = reader.verify(position, verified.salt());
      if (batch == null || batch.sequence() != sequence) {
        throw new DamagedFileException(file.path(), position, "a batch is unreadable");
      }
      sealed = batch.isSeal();
      position = batch.end();
      sequence++;
    }
    return position - start;
  }

  private SegmentHeader readHeader() throws IOException {
    ByteBuffer sector = reader.sector();
    if (SegmentHeader.kind(sector) != SegmentHeader.Kind.VALID
        || SegmentHeader.decode(sector).number() != number) {
      throw new DamagedFileException(file.path(), 0, "the header of the segment is unreadable");
    }
    SegmentHeader decoded = SegmentHeader.decode(sector);
    header = decoded;
    sequence = decoded.firstSequence();
    position = Layout.SEGMENT_HEADER_BYTES;
    return decoded;
  }

  /** Returns the offset up to which the segment has been verified. */
  long position() {
    return position;
  }

  /** Returns whether the segment has been verified up to its seal. */
  boolean isSealed() {
    return sealed;
  }

  /** Returns whether the header is intact and belongs to a segment that was never rewritten. */
  boolean isOriginal() {
    return header != null && header.continuation() == null;
  }

  @Override
  public void close() {
    file.close();
  }
}
