package dev.trimaran.cache.core.store.rdb;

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

  /** The opcode that precedes metadata that a module has attached to a key, since Redis 8.6. */
  public static final int KEY_METADATA = 0xF3;

  private static final String MODULE_NAME_ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

  private RdbType() {}

  /** Returns the name in a module type's id: nine characters of 6 bits, above a 10-bit version. */
  public static String moduleName(long id) {
    StringBuilder name = new StringBuilder();
    for (int shift = Long.SIZE - 6; shift >= 10; shift -= 6) {
      name.append(MODULE_NAME_ALPHABET.charAt((int) (id >>> shift) & 0x3F));
    }
    return name.toString();
  }
}
