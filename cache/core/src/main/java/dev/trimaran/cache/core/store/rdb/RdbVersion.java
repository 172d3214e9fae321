package dev.trimaran.cache.core.store.rdb;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The versions of the RDB format. Redis and Valkey share the versions up to 11. Later Redis
 * versions continue from 12 and Valkey's from 80, and neither server reads the other's.
 */
public final class RdbVersion {

  /** The first version whose files end with a checksum. */
  public static final int FIRST_WITH_CHECKSUM = 5;

  /** The version that the cache writes. */
  public static final int REDIS_7_0 = 10;

  /** The highest version that both Redis and Valkey read. */
  public static final int REDIS_7_2 = 11;

  /** The first Redis version with hash field TTLs. */
  public static final int REDIS_7_4 = 12;

  public static final int REDIS_8_8 = 14;
  public static final int REDIS_8_12 = 17;
  public static final int VALKEY_9 = 80;

  /** The length of a file's header, which consists of a name and the version. */
  public static final int HEADER_BYTES = 9;

  /** Type codes are assigned upward from 0, and opcodes downward from 255. */
  private static final int FIRST_OPCODE = 0x80;

  private RdbVersion() {}

  /**
   * Returns whether a version may have types that are unknown here. A new version adds types and
   * leaves the layout of the others unchanged, so its known types are read.
   */
  private static boolean isNewer(int version) {
    return version > (isValkey(version) ? VALKEY_9 : REDIS_8_8);
  }

  /** Returns whether a version has the opcodes that Redis introduced after release 8.8. */
  public static boolean isAfterRedis88(int version) {
    return isNewer(version) && !isValkey(version);
  }

  public static boolean isValkey(int version) {
    return version >= VALKEY_9;
  }

  /** Describes a type code that only a newer version can have defined, or returns null. */
  public static @Nullable String newType(int type, int version) {
    // Since their fork, Redis and Valkey assign type codes independently.
    int lastOfRedis = version < REDIS_8_12 ? RdbType.COMPACT_HASH_WITH_ID : RdbType.RATE_LIMITER;
    int lastKnown = isValkey(version) ? RdbType.VALKEY_PATH_HASH : lastOfRedis;
    boolean isNew = isNewer(version) && type > lastKnown && type != RdbType.KEY_METADATA;
    String kind = type < FIRST_OPCODE ? "type " : "opcode ";
    return isNew ? kind + type + " of RDB version " + version : null;
  }

  /** Returns the first bytes of a file. */
  public static byte[] header(int version) {
    return String.format(Locale.ROOT, isValkey(version) ? "VALKEY%03d" : "REDIS%04d", version)
        .getBytes(US_ASCII);
  }

  /** Returns the version in a file's header, or -1 if the bytes are not such a header. */
  public static int ofHeader(byte[] header) {
    String text = new String(header, US_ASCII);
    return text.matches("REDIS\\d{4}|VALKEY\\d{3}") ? Integer.parseInt(text.substring(6)) : -1;
  }

  /** Returns the lowest version of a Redis file that may contain a value written by the cache. */
  public static int requiredBy(int type) {
    return type == RdbType.HASH_WITH_TTLS ? REDIS_7_4 : REDIS_7_0;
  }
}
