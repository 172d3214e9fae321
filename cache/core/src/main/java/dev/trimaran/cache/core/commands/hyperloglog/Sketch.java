package dev.trimaran.cache.core.commands.hyperloglog;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Arrays;

/**
 * A reusable editor for one HyperLogLog. A HyperLogLog in the dense encoding has a fixed size and
 * is modified in place. A HyperLogLog in the sparse (run-length) encoding may grow, so it is copied
 * to this object's buffer and must be written back with {@link #store}.
 */
final class Sketch {

  static final int HEADER_BYTES = 16;
  static final int DENSE_BYTES = HEADER_BYTES + Registers.BYTES;

  private static final CommandException INVALID =
      new CommandException("WRONGTYPE Key is not a valid HyperLogLog string value.");
  private static final CommandException CORRUPTED =
      new CommandException("INVALIDOBJ Corrupted HLL object detected");
  private static final byte[] MAGIC = {'H', 'Y', 'L', 'L'};
  private static final int ENCODING_OFFSET = 4;
  private static final int CARDINALITY_OFFSET = 8;
  private static final long STALE_BIT = Long.MIN_VALUE;
  private static final int LOOK_AHEAD = 5;

  /**
   * The maximum size of a sparse HyperLogLog. In the worst case, each register is a separate
   * two-byte run.
   */
  private static final int MAX_SPARSE_BYTES = HEADER_BYTES + 2 * Registers.COUNT;

  private byte[] buffer = new byte[256];
  private byte[] array = buffer;
  private int offset;
  private int length;

  /** Resets this sketch to an empty HyperLogLog. */
  void clear() {
    Arrays.fill(buffer, 0, HEADER_BYTES, (byte) 0);
    System.arraycopy(MAGIC, 0, buffer, 0, MAGIC.length);
    buffer[ENCODING_OFFSET] = 1;
    array = buffer;
    offset = 0;
    length = Runs.putZeros(buffer, HEADER_BYTES, Registers.COUNT);
  }

  /**
   * Opens the HyperLogLog stored in a string. Throws the error reply if the string is not a valid
   * HyperLogLog.
   */
  void open(byte[] from, int start, int bytes) {
    boolean valid =
        bytes >= HEADER_BYTES
            && Arrays.equals(from, start, start + MAGIC.length, MAGIC, 0, MAGIC.length)
            && (from[start + ENCODING_OFFSET] == 1
                || (from[start + ENCODING_OFFSET] == 0 && bytes == DENSE_BYTES));
    if (!valid) {
      throw INVALID;
    }
    array = from;
    offset = start;
    length = bytes;
    if (!isDense()) {
      if (bytes > MAX_SPARSE_BYTES) {
        throw CORRUPTED;
      }
      reserve(bytes);
      System.arraycopy(from, start, buffer, 0, bytes);
      array = buffer;
      offset = 0;
    }
  }

  byte[] array() {
    return array;
  }

  int offset() {
    return offset;
  }

  int length() {
    return length;
  }

  /** Writes the sketch back to the string from which it was opened. */
  void store(Keyspace keys, long handle) {
    if (array != buffer) {
      keys.touch(handle);
      return;
    }
    long at = keys.resize(handle, length);
    System.arraycopy(buffer, 0, keys.array(at), keys.offset(at), length);
    keys.touch(at);
  }

  boolean isDense() {
    return array[offset + ENCODING_OFFSET] == 0;
  }

  // Cardinality.

  boolean hasCachedCardinality() {
    return LittleEndian.getLong(array, offset + CARDINALITY_OFFSET) >= 0;
  }

  long cardinality() {
    return LittleEndian.getLong(array, offset + CARDINALITY_OFFSET);
  }

  void cardinality(long valid) {
    LittleEndian.putLong(array, offset + CARDINALITY_OFFSET, valid);
  }

  void invalidateCardinality() {
    cardinality(cardinality() | STALE_BIT);
  }

  /** Estimates the cardinality from the registers. */
  long estimate() {
    if (isDense()) {
      return Estimate.ofDense(array, offset + HEADER_BYTES);
    }
    int[] histogram = new int[Estimate.REGISTER_VALUES];
    int registers = 0;
    for (int at = HEADER_BYTES; at < length; at += Runs.bytes(array[at])) {
      int run = Runs.length(array, at, length);
      registers += run;
      histogram[Runs.value(array[at])] += run;
    }
    if (registers != Registers.COUNT) {
      throw CORRUPTED;
    }
    return Estimate.of(histogram);
  }

  /**
   * Merges this sketch into the bytes of a dense HyperLogLog, keeping the maximum of each register.
   *
   * @param isEmpty whether all registers of {@code maxima} are known to be zero
   */
  void mergeInto(byte[] maxima, boolean isEmpty) {
    if (!isDense()) {
      mergeRunsInto(maxima);
    } else if (isEmpty) {
      System.arraycopy(array, offset + HEADER_BYTES, maxima, HEADER_BYTES, Registers.BYTES);
    } else {
      Registers.merge(array, offset + HEADER_BYTES, maxima, HEADER_BYTES);
    }
  }

  private void mergeRunsInto(byte[] maxima) {
    int register = 0;
    for (int at = HEADER_BYTES; at < length; at += Runs.bytes(array[at])) {
      int end = register + Runs.length(array, at, length);
      if (end > Registers.COUNT) {
        throw CORRUPTED;
      }
      int value = Runs.value(array[at]);
      for (; value > 0 && register < end; register++) {
        if (Registers.get(maxima, HEADER_BYTES, register) < value) {
          Registers.set(maxima, HEADER_BYTES, register, value);
        }
      }
      register = end;
    }
    if (register != Registers.COUNT) {
      throw CORRUPTED;
    }
  }

  /**
   * Formats the runs of a sparse HyperLogLog as text. A run of zeros is written as {@code z:length}
   * if it is encoded in one byte, and as {@code Z:length} if it is encoded in two bytes. Any other
   * run is written as {@code v:value,length}.
   */
  String runs() {
    StringBuilder text = new StringBuilder();
    for (int at = HEADER_BYTES; at < length; at += Runs.bytes(array[at])) {
      int run = Runs.length(array, at, length);
      text.append(text.isEmpty() ? "" : " ");
      if (Runs.isValue(array[at])) {
        text.append("v:").append(Runs.value(array[at])).append(',').append(run);
      } else {
        text.append(Runs.isLong(array[at]) ? "Z:" : "z:").append(run);
      }
    }
    return text.toString();
  }

  // Modification.

  /** Adds an element. Returns whether the value of a register increased. */
  boolean add(byte[] from, int start, int bytes, long sparseBytes) {
    long hash = Murmur.hash(from, start, bytes);
    return raise(Registers.index(hash), Registers.rank(hash), sparseBytes);
  }

  /**
   * Sets a register to {@code value} if its current value is lower. Returns whether the register
   * changed.
   */
  boolean raise(int register, int value, long sparseBytes) {
    if (isDense()) {
      return raiseDense(register, value);
    }
    if (value > Runs.MAX_VALUE) {
      makeDense();
      return raiseDense(register, value);
    }
    return raiseSparse(register, value, sparseBytes);
  }

  /** Raises all registers to {@code maxima}, into which this sketch must have been merged. */
  void raiseAll(byte[] maxima, long sparseBytes) {
    for (int at = 0; at < Registers.BYTES && !isDense(); at += Registers.GROUP_BYTES) {
      int register = at * Byte.SIZE / Registers.BITS;
      for (long rest = Registers.group(maxima, HEADER_BYTES + at);
          rest != 0;
          rest >>>= Registers.BITS) {
        int value = Registers.get(maxima, HEADER_BYTES, register);
        if (value > 0) {
          raise(register, value, sparseBytes);
        }
        register++;
      }
    }
    if (isDense()) {
      System.arraycopy(maxima, HEADER_BYTES, array, offset + HEADER_BYTES, Registers.BYTES);
    }
  }

  private boolean raiseDense(int register, int value) {
    if (Registers.get(array, offset + HEADER_BYTES, register) >= value) {
      return false;
    }
    Registers.set(array, offset + HEADER_BYTES, register, value);
    return true;
  }

  /** Converts this sketch to the dense encoding. */
  void makeDense() {
    byte[] dense = new byte[DENSE_BYTES];
    mergeRunsInto(dense);
    System.arraycopy(array, 0, dense, 0, HEADER_BYTES);
    dense[ENCODING_OFFSET] = 0;
    buffer = dense;
    array = dense;
    length = DENSE_BYTES;
  }

  private boolean raiseSparse(int register, int value, long sparseBytes) {
    int first = 0;
    int before = HEADER_BYTES;
    int at = HEADER_BYTES;
    int run = 0;
    while (at < length) {
      run = Runs.length(array, at, length);
      if (register < first + run) {
        break;
      }
      first += run;
      before = at;
      at += Runs.bytes(array[at]);
    }
    if (at + Runs.bytes(array[Math.min(at, length - 1)]) > length) {
      throw CORRUPTED;
    }
    int old = Runs.value(array[at]);
    if (old >= value) {
      return false;
    }
    byte[] runs = new byte[5];
    int bytes = split(runs, old, register - first, first + run - 1 - register, value);
    int growth = bytes - Runs.bytes(array[at]);
    if (growth > 0 && length + growth > sparseBytes) {
      makeDense();
      return raiseDense(register, value);
    }
    replace(at, bytes - growth, runs, bytes);
    mergeRuns(before);
    invalidateCardinality();
    return true;
  }

  /**
   * Encodes the result of setting one register within a run to a higher value. Writes up to three
   * runs: one for the preceding registers, one for the changed register, and one for the following
   * registers.
   */
  private static int split(byte[] into, int old, int left, int right, int value) {
    int at = 0;
    if (left > 0) {
      at = old == 0 ? Runs.putZeros(into, at, left) : Runs.putValue(into, at, old, left);
    }
    at = Runs.putValue(into, at, value, 1);
    if (right > 0) {
      at = old == 0 ? Runs.putZeros(into, at, right) : Runs.putValue(into, at, old, right);
    }
    return at;
  }

  private void replace(int at, int bytes, byte[] replacement, int newBytes) {
    int growth = newBytes - bytes;
    reserve(length + Math.max(0, growth));
    System.arraycopy(array, at + bytes, array, at + newBytes, length - at - bytes);
    System.arraycopy(replacement, 0, array, at, newBytes);
    length += growth;
  }

  /**
   * Merges adjacent runs with the same value, examining only a few runs starting at {@code from}.
   */
  private void mergeRuns(int from) {
    int at = from;
    for (int examined = 0; at < length && examined < LOOK_AHEAD; examined++) {
      boolean pair = Runs.isValue(array[at]) && at + 1 < length && Runs.isValue(array[at + 1]);
      if (pair && Runs.value(array[at]) == Runs.value(array[at + 1])) {
        int mergedLength = Runs.length(array, at, length) + Runs.length(array, at + 1, length);
        if (mergedLength <= Runs.MAX_VALUE_RUN) {
          Runs.putValue(array, at + 1, Runs.value(array[at]), mergedLength);
          System.arraycopy(array, at + 1, array, at, length - at - 1);
          length--;
          continue;
        }
      }
      at += Runs.bytes(array[at]);
    }
  }

  private void reserve(int bytes) {
    if (buffer.length < bytes) {
      boolean usesBuffer = array == buffer;
      buffer = Arrays.copyOf(buffer, Math.max(bytes, 2 * buffer.length));
      array = usesBuffer ? buffer : array;
    }
  }
}
