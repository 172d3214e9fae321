package dev.trimaran.cache.core.commands.spec;

import java.util.List;

/**
 * How a command accesses a key. Each constant lists its flags from Redis's key specifications. The
 * first flag says whether the value as a whole is read ({@code RO}), modified ({@code RW}),
 * overwritten ({@code OW}) or removed ({@code RM}). The other flags say what the command does with
 * the value's contents.
 */
public enum KeyUse {
  /** Returns metadata about the key, but none of its contents. */
  METADATA("RO"),
  READ("RO", "access"),
  /** Reads the value, and may cache a computed result in it. */
  READ_AND_CACHE("RW", "access"),
  INSERT("RW", "insert"),
  UPDATE("RW", "update"),
  DELETE("RW", "delete"),
  UPDATE_AND_DELETE("RW", "update", "delete"),
  READ_AND_INSERT("RW", "access", "insert"),
  READ_AND_UPDATE("RW", "access", "update"),
  READ_AND_DELETE("RW", "access", "delete"),
  OVERWRITE("OW", "update"),
  CREATE("OW", "insert"),
  REMOVE("RM", "delete"),
  /** Any kind of access, depending on the request's options. */
  BY_OPTIONS("RW", "access", "update", "variable_flags"),
  /** A channel name in the position where other commands have a key. */
  CHANNEL("not_key");

  private final List<String> flags;
  private final boolean reads;
  private final boolean writes;

  KeyUse(String... flags) {
    this.flags = List.of(flags);
    reads = this.flags.contains("access");
    writes = this.flags.stream().anyMatch(List.of("insert", "update", "delete")::contains);
  }

  /** Returns the flags shown by {@code COMMAND INFO}. */
  public List<String> flags() {
    return flags;
  }

  /** Returns whether the command returns or copies any of the value's contents. */
  public boolean reads() {
    return reads;
  }

  public boolean writes() {
    return writes;
  }
}
