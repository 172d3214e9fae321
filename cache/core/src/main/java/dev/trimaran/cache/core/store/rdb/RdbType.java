package dev.trimaran.cache.core.store.rdb;

import org.jspecify.annotations.Nullable;

/**
 * The value type codes of Redis's RDB format. A {@code DUMP} payload starts with one of these
 * codes.
 */
public final class RdbType {

  public static final int STRING = 0;
  public static final int LIST = 1;
  public static final int SET = 2;
  public static final int SORTED_SET_TEXT = 3;
  public static final int HASH = 4;
  public static final int SORTED_SET = 5;

  /** A value of a Redis module. */
  public static final int MODULE = 7;

  public static final int HASH_ZIPMAP = 9;
  public static final int LIST_ZIPLIST = 10;
  public static final int SET_INTEGERS = 11;
  public static final int SORTED_SET_ZIPLIST = 12;
  public static final int HASH_ZIPLIST = 13;
  public static final int LIST_ZIPLISTS = 14;
  public static final int STREAM = 15;
  public static final int HASH_LISTPACK = 16;
  public static final int SORTED_SET_LISTPACK = 17;
  public static final int LIST_LISTPACKS = 18;

  /** A stream with counters of the entries added and read, as written by Redis 7.0. */
  public static final int STREAM_WITH_COUNTS = 19;

  /** A set stored as a listpack, as written by Redis 7.2. */
  public static final int SET_LISTPACK = 20;

  /**
   * A stream that also records when each consumer last read or claimed entries, as written by Redis
   * 7.2.
   */
  public static final int STREAM_WITH_ACTIVE_TIMES = 21;

  /** A hash with field TTLs, as written by Valkey 9. Only valid in Valkey's RDB version. */
  public static final int VALKEY_HASH_WITH_TTLS = 22;

  /** The path hash of Valkey 9.2, which is unsupported. Only valid in Valkey's RDB version. */
  public static final int VALKEY_PATH_HASH = 23;

  /** A hash with field TTLs, as written by Redis 7.4. */
  public static final int HASH_WITH_TTLS = 24;

  /** A listpack of fields, values and expiry times, as written by Redis 7.4. */
  public static final int HASH_LISTPACK_WITH_TTLS = 25;

  /** A stream that also has the state of idempotent producers, as written by Redis 8.6. */
  public static final int STREAM_WITH_PRODUCERS = 26;

  /** A stream that also lists the entries released with XNACK, as written by Redis 8.8. */
  public static final int STREAM_WITH_RELEASED = 27;

  /** The array type of Redis 8.8, which is unsupported. */
  public static final int ARRAY = 28;

  /** A compact hash of Redis 8.10: the field names, then a listpack of an ID and the values. */
  public static final int COMPACT_HASH_LISTPACK = 29;

  /** A listpack of the ID of a template with the field names, and the values. Only in files. */
  public static final int COMPACT_HASH_LISTPACK_WITH_ID = 30;

  /** A compact hash of Redis 8.10: the field names, then the values. */
  public static final int COMPACT_HASH = 31;

  /** The ID of a template with the field names, then the values. Only in files. */
  public static final int COMPACT_HASH_WITH_ID = 32;

  /** Precedes the field names of a compact hash if they are a listpack, and not a counted list. */
  public static final int PACKED_FIELDS = 0;

  // The unsupported types of Redis 8.12.
  public static final int ROARING_BITMAP = 33;
  public static final int SET_LISTPACK_WITH_TTLS = 34;
  public static final int SET_WITH_TTLS = 35;
  public static final int RATE_LIMITER = 36;

  // The descriptions of the unsupported types on which the ordinary commands operate.
  public static final String SET_WITH_TTLS_NAME = "set with member TTLs";
  public static final String ROARING_BITMAP_NAME = "Roaring bitmap";

  /** The opcode that precedes a key that {@code BLESS} protects from eviction, since Redis 8.12. */
  public static final int NO_EVICTION = 0xF1;

  /** The opcode that precedes metadata that a module has attached to a key, since Redis 8.6. */
  public static final int KEY_METADATA = 0xF3;

  private static final String MODULE_NAME_ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

  private RdbType() {}

  /** Describes a type that the cache cannot store, or returns null. */
  public static @Nullable String unsupported(int type, int version) {
    String newType = RdbVersion.newType(type, version);
    if (newType != null) {
      return newType;
    }
    return switch (type) {
      case VALKEY_PATH_HASH -> RdbVersion.isValkey(version) ? "path hash" : null;
      case ARRAY -> "array";
      case ROARING_BITMAP -> ROARING_BITMAP_NAME;
      case SET_LISTPACK_WITH_TTLS, SET_WITH_TTLS -> SET_WITH_TTLS_NAME;
      case RATE_LIMITER -> "GCRA rate limiter";
      default -> null;
    };
  }

  /** Returns the name in a module type's id: nine characters of 6 bits, above a 10-bit version. */
  public static String moduleName(long id) {
    StringBuilder name = new StringBuilder();
    for (int shift = Long.SIZE - 6; shift >= 10; shift -= 6) {
      name.append(MODULE_NAME_ALPHABET.charAt((int) (id >>> shift) & 0x3F));
    }
    return name.toString();
  }
}
