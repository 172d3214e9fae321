package dev.trimaran.cache.core.model;

/** The type of a value, as reported by the {@code TYPE} command. */
public enum ValueType {
  STRING("string"),
  LIST("list"),
  SET("set"),
  SORTED_SET("zset"),
  HASH("hash"),
  STREAM("stream");

  private final String text;

  ValueType(String text) {
    this.text = text;
  }

  /** Returns the type name that clients see. */
  public String text() {
    return text;
  }
}
