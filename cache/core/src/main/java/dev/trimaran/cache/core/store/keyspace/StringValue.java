package dev.trimaran.cache.core.store.keyspace;

/** A reusable view of a string value to be stored. The store copies the bytes. */
public final class StringValue {

  private byte[] array = new byte[0];
  private int offset;
  private int length;
  private boolean raw;

  /** Points this view at an unedited string, such as a value that a client sent. */
  public StringValue of(byte[] array, int offset, int length) {
    // Skip an unnecessary assignment, because with the G1 garbage collector each write to a
    // reference field costs a memory fence.
    if (this.array != array) {
      this.array = array;
    }
    this.offset = offset;
    this.length = length;
    raw = false;
    return this;
  }

  /**
   * Points this view at a string produced by editing, as by {@code APPEND} or {@code SETBIT}.
   * {@code OBJECT ENCODING} reports such a string as {@code raw}.
   */
  public StringValue ofEdited(byte[] array, int offset, int length) {
    of(array, offset, length);
    raw = true;
    return this;
  }

  public byte[] array() {
    return array;
  }

  public int offset() {
    return offset;
  }

  public int length() {
    return length;
  }

  public boolean raw() {
    return raw;
  }
}
