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

  /** A hash with field TTLs, as written by Redis 7.4. */
  public static final int HASH_WITH_TTLS = 24;

  private RdbType() {}
}
