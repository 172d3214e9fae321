package dev.trimaran.cache.core.model;

/**
 * The array of a long string, which the store lends to unsent replies so that they need no copy.
 *
 * <p>The store {@linkplain #recall recalls} the array before it modifies the string. The replies
 * count the whole array as their own memory from the start, so neither the copy that they get then
 * nor an array that outlives its key needs more memory than is already counted.
 */
public final class Loan {

  /** A shorter string is cheaper to copy than to lend. */
  public static final int MIN_BYTES = 8 << 10;

  private byte[] array;
  private int holders;

  public Loan(byte[] array) {
    this.array = array;
  }

  /** Returns the array, which starts with the string. It must not be modified or kept. */
  public byte[] array() {
    return array;
  }

  public boolean isHeld() {
    return holders > 0;
  }

  /** Keeps the contents of {@link #array} unchanged until {@link #release}. */
  public void hold() {
    holders++;
  }

  public void release() {
    holders--;
  }

  /** Leaves the current holders with a copy. The loan must not get new holders afterward. */
  public void recall() {
    if (isHeld()) {
      array = array.clone();
    }
  }
}
