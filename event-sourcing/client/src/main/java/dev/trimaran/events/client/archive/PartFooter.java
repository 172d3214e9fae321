package dev.trimaran.events.client.archive;

import dev.trimaran.base.Checks;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The footer of a part, which is one file of a backup. The footer is 128 bytes, big-endian, and is
 * followed by the checksum of the whole part (4 bytes).
 *
 * <pre>
 *   offset  bytes  content
 *        0      4  0xffffffff, which distinguishes the footer from an entry's length field
 *        4      4  1 if this part completed a backup run, otherwise 0
 *        8      8  index of the last entry
 *       16      8  position after the last event, if the run completed
 *       24      4  length of the resume point
 *       28    100  resume point, padded with zeros
 * </pre>
 *
 * @param complete whether this part completed a backup run
 * @param resume the resume point, an opaque token that tells the server where to continue
 */
record PartFooter(boolean complete, long lastIndex, long nextPosition, byte[] resume) {

  static final int MARK = -1;
  static final int BYTES = 128;
  private static final int RESUME_BYTES = 100;

  PartFooter {
    Checks.argument(resume.length <= RESUME_BYTES, "a resume point must not exceed 100 bytes");
  }

  void write(DataOutputStream out) throws IOException {
    out.writeInt(MARK);
    out.writeInt(complete ? 1 : 0);
    out.writeLong(lastIndex);
    out.writeLong(nextPosition);
    out.writeInt(resume.length);
    out.write(resume);
    out.write(new byte[RESUME_BYTES - resume.length]);
  }

  /**
   * Reads a footer whose marker has already been consumed.
   *
   * @throws IllegalArgumentException if the footer is malformed
   */
  static PartFooter read(DataInputStream in) throws IOException {
    boolean complete = in.readInt() == 1;
    long lastIndex = in.readLong();
    long nextPosition = in.readLong();
    int length = in.readInt();
    if (length < 0 || length > RESUME_BYTES) {
      throw new IllegalArgumentException("its footer is corrupt");
    }
    byte[] resume = in.readNBytes(length);
    in.skipNBytes(RESUME_BYTES - length);
    return new PartFooter(complete, lastIndex, nextPosition, resume);
  }
}
