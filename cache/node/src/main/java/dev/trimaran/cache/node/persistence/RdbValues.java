package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.store.rdb.RdbType;
import dev.trimaran.cache.core.store.rdb.RdbVersion;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of a value in an RDB file. The format has no value lengths, so this requires the
 * layout of each type. {@code RESTORE} decodes the value afterward.
 */
final class RdbValues {

  private static final int STREAM_ID_BYTES = 16;

  private RdbValues() {}

  /** Skips a value. Returns the name of its type if that is unsupported, and otherwise null. */
  static @Nullable String skip(RdbStream in, int type, int version, byte[] key) throws IOException {
    switch (type) {
      case RdbType.STRING,
          RdbType.LIST_ZIPLIST,
          RdbType.SET_INTEGERS,
          RdbType.SORTED_SET_ZIPLIST,
          RdbType.HASH_ZIPMAP,
          RdbType.HASH_ZIPLIST,
          RdbType.HASH_LISTPACK,
          RdbType.SORTED_SET_LISTPACK,
          RdbType.SET_LISTPACK ->
          in.skipStrings(1);
      case RdbType.LIST, RdbType.SET, RdbType.LIST_ZIPLISTS -> in.skipStrings(in.length());
      case RdbType.HASH -> in.skipStrings(2 * in.length());
      case RdbType.SORTED_SET -> skipElements(in, 0, 1, Double.BYTES);
      case RdbType.SORTED_SET_TEXT -> skipTextScores(in);
      case RdbType.LIST_LISTPACKS -> skipElements(in, 1, 1, 0);
      case RdbType.VALKEY_HASH_WITH_TTLS -> skipElements(in, 0, 2, Long.BYTES);
      case RdbType.HASH_WITH_TTLS -> {
        in.skip(Long.BYTES);
        skipElements(in, 1, 2, 0);
      }
      case RdbType.SET_WITH_TTLS -> {
        in.skip(Long.BYTES);
        skipElements(in, 1, 1, 0);
      }
      case RdbType.HASH_LISTPACK_WITH_TTLS, RdbType.SET_LISTPACK_WITH_TTLS -> {
        in.skip(Long.BYTES);
        in.skipStrings(1);
      }
      case RdbType.STREAM,
          RdbType.STREAM_WITH_COUNTS,
          RdbType.STREAM_WITH_ACTIVE_TIMES,
          RdbType.STREAM_WITH_PRODUCERS,
          RdbType.STREAM_WITH_RELEASED ->
          skipStream(in, type);
      case RdbType.MODULE -> {
        String name = RdbType.moduleName(in.length());
        skipModuleData(in);
        return "module type " + name;
      }
      case RdbType.ARRAY -> skipArray(in);
      case RdbType.ROARING_BITMAP -> {
        in.skipLengths(1);
        in.skipStrings(1);
      }
      case RdbType.RATE_LIMITER -> in.skipLengths(1);
      case RdbType.VALKEY_PATH_HASH -> {
        if (!RdbVersion.isValkey(version)) {
          throw unknownType(in, type, key);
        }
        for (long paths = in.length(); paths > 0; paths--) {
          in.skipStrings(1);
          skipElements(in, 0, 2, 0);
        }
      }
      default -> throw unknownType(in, type, key);
    }
    return RdbType.unsupported(type, version);
  }

  private static IOException unknownType(RdbStream in, int type, byte[] key) {
    return in.damaged("the key " + RdbStream.quote(key) + " has the unknown type " + type);
  }

  /** Skips a counted list whose elements consist of lengths, strings and bytes, in this order. */
  private static void skipElements(RdbStream in, int lengths, int strings, int bytes)
      throws IOException {
    for (long elements = in.length(); elements > 0; elements--) {
      in.skipLengths(lengths);
      in.skipStrings(strings);
      in.skip(bytes);
    }
  }

  private static void skipTextScores(RdbStream in) throws IOException {
    for (long members = in.length(); members > 0; members--) {
      in.skipStrings(1);
      int size = in.readByte();
      // The sizes 253 to 255 stand for NaN and the infinities, and have no data.
      in.skip(size < 253 ? size : 0);
    }
  }

  /** Skips a module's data: pairs of opcode and value, terminated by opcode 0. */
  static void skipModuleData(RdbStream in) throws IOException {
    for (long kind = in.length(); kind != 0; kind = in.length()) {
      switch ((int) kind) {
        case 1, 2 -> in.skipLengths(1);
        case 3 -> in.skip(Float.BYTES);
        case 4 -> in.skip(Double.BYTES);
        case 5 -> in.skipStrings(1);
        default -> throw in.damaged("a module's value is malformed");
      }
    }
  }

  /** Skips an element count, an optional insert position, and triples of index, tag and value. */
  private static void skipArray(RdbStream in) throws IOException {
    long elements = in.length();
    in.skipLengths(in.length());
    for (long i = 0; i < elements; i++) {
      in.skipLengths(1);
      switch ((int) in.length()) {
        case 0, 3 -> in.skipStrings(1);
        case 1, 2 -> in.skip(Long.BYTES);
        default -> throw in.damaged("an array is malformed");
      }
    }
  }

  /** Skips a stream, whose layout is described in {@code StreamPayload}. */
  private static void skipStream(RdbStream in, int type) throws IOException {
    in.skipStrings(2 * in.length());
    in.skipLengths(type == RdbType.STREAM ? 3 : 8);
    for (long groups = in.length(); groups > 0; groups--) {
      in.skipStrings(1);
      in.skipLengths(type == RdbType.STREAM ? 2 : 3);
      for (long pending = in.length(); pending > 0; pending--) {
        in.skip(STREAM_ID_BYTES + Long.BYTES);
        in.skipLengths(1);
      }
      for (long consumers = in.length(); consumers > 0; consumers--) {
        in.skipStrings(1);
        in.skip(type >= RdbType.STREAM_WITH_ACTIVE_TIMES ? 2 * Long.BYTES : Long.BYTES);
        in.skip(STREAM_ID_BYTES * in.length());
      }
      if (type >= RdbType.STREAM_WITH_RELEASED) {
        in.skip(STREAM_ID_BYTES * in.length());
      }
    }
    if (type >= RdbType.STREAM_WITH_PRODUCERS) {
      in.skipLengths(2);
      for (long producers = in.length(); producers > 0; producers--) {
        in.skipStrings(1);
        for (long keys = in.length(); keys > 0; keys--) {
          in.skipStrings(1);
          in.skipLengths(2);
        }
      }
      in.skipLengths(2);
    }
  }
}
