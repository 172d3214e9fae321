package dev.trimaran.operations.backup;

/**
 * The server for which an RDB file is written. The formats differ only in hashes with field TTLs.
 * The constants are in lowercase because they are the values of {@code --format}.
 */
public enum RdbFormat {
  redis,
  valkey
}
