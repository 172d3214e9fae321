package dev.trimaran.events.toolkit.process.checkpoint;

/** The stored form of a stuck process or stream. See the module's {@code FORMATS.md}. */
public record StoredStuck(String key, long position, String reason) {

  /**
   * The start of the key of an event that cannot be read, and whose process is therefore unknown.
   */
  public static final String STREAM_PREFIX = "stream:";
}
