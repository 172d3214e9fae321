package dev.trimaran.events.core.table;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import java.util.List;

/**
 * Describes a run. A checkpoint stores this description, so opening the run reads nothing.
 *
 * @param id a random number, from which the file has its name
 * @param bytes the size of the file
 * @param rootBytes the size of the root block, which ends the file
 * @param height the number of levels above the leaves; at least 1
 * @param maxNumber the highest {@link RowKey#number}, which lets a search for recent positions skip
 *     old runs
 */
public record Run(long id, long bytes, int rootBytes, int height, long maxNumber) {

  /** A higher ratio leaves fewer runs for a lookup to search, but rewrites rows more often. */
  private static final int SIZE_RATIO = 3;

  public void encode(Encoder out) {
    out.i64(id).varint(bytes).i32(rootBytes).u8(height).varint(maxNumber);
  }

  public static Run decode(Decoder in) throws DecodeException {
    return new Run(in.i64(), in.varint(), in.i32(), in.u8(), in.varint());
  }

  /**
   * Returns how many of the newest runs should be merged, or 0 for none. Afterward, each run is
   * several times larger than all newer runs together. Both the number of runs and the number of
   * times that a row is rewritten are therefore logarithmic.
   *
   * @param maxBytes the maximum total size of the merged runs
   */
  public static int countToMerge(List<Run> newestFirst, long maxBytes) {
    int count = 0;
    long newerBytes = 0;
    for (int i = 0; i < newestFirst.size(); i++) {
      long bytes = newestFirst.get(i).bytes;
      if (bytes <= SIZE_RATIO * newerBytes && bytes + newerBytes <= maxBytes) {
        count = i + 1;
      }
      newerBytes += bytes;
    }
    return count;
  }
}
