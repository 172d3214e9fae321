package dev.trimaran.raft.typed.encoding;

/**
 * The JSON form of one declared type. {@link Output} and {@link Input} handle null and shared
 * objects, so a shape writes and reads its parts through them.
 */
interface Shape {

  void write(Object value, Output out);

  /**
   * Reads the value that starts at the current token, and stops at the value's last token. The
   * first token of a JSON object has already been consumed.
   */
  Object read(Input in);

  /** Returns whether a change through one reference to the value shows through the others. */
  default boolean isMutable(Object value) {
    return false;
  }

  /** Returns whether this shape can refer to an object that the shape {@code first} restores. */
  default boolean canShare(Shape first, Object value) {
    return first == this;
  }
}
