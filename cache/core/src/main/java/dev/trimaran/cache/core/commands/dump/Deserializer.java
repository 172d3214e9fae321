package dev.trimaran.cache.core.commands.dump;

import dev.trimaran.cache.core.commands.hash.HashValue;
import dev.trimaran.cache.core.commands.list.ListValue;
import dev.trimaran.cache.core.commands.set.SetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.commands.stream.StreamPayload;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.cache.core.store.rdb.CompactEncodings;
import dev.trimaran.cache.core.store.rdb.ListpackReader;
import dev.trimaran.cache.core.store.rdb.RdbInput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import dev.trimaran.cache.core.store.rdb.RdbVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Deserializes a value from any of the RDB encodings of its type. */
final class Deserializer {

  /**
   * The RDB code that marks a list node as a single element. Other nodes hold several elements in a
   * listpack, a compact Redis encoding.
   */
  private static final int SINGLE_ELEMENT_NODE = 1;

  /** A string is read, unpacked and then stored. Ranked members are stored up to three times. */
  private static final int STRING_COPIES = 5;

  /** The memory of a field name that waits for its value, besides the name's bytes. */
  private static final int FIELD_NAME_OVERHEAD = 32;

  private final ValueLimits limits;
  private final long seed;

  private final LongConsumer beforeGrowth;
  private @Nullable CollectionValue result;
  private long maxStringBytes;
  private long fieldNameBytes;

  Deserializer(ValueLimits limits, long seed) {
    this(limits, seed, _ -> {});
  }

  /** Creates a deserializer that reports its total memory before each element. */
  Deserializer(ValueLimits limits, long seed, LongConsumer beforeGrowth) {
    this.beforeGrowth = beforeGrowth;
    this.limits = limits;
    this.seed = seed;
  }

  CollectionValue collection(int type, RdbInput in) {
    in.beforeString(this::beforeElement);
    return switch (type) {
      case RdbType.SET -> set(strings(in, in.length()));
      case RdbType.SET_INTEGERS -> set(pack(in, CompactEncodings::integers));
      case RdbType.SET_LISTPACK -> set(pack(in, CompactEncodings::listpack));
      case RdbType.HASH -> hash(in);
      case RdbType.HASH_WITH_TTLS -> hashWithTtls(in);
      case RdbType.HASH_LISTPACK_WITH_TTLS -> listpackWithTtls(in);
      case RdbType.VALKEY_HASH_WITH_TTLS -> valkeyHash(in);
      case RdbType.HASH_ZIPMAP -> hash(pack(in, CompactEncodings::zipmap));
      case RdbType.HASH_ZIPLIST -> hash(pack(in, CompactEncodings::ziplist));
      case RdbType.HASH_LISTPACK -> hash(pack(in, CompactEncodings::listpack));
      case RdbType.COMPACT_HASH -> compactHash(in, false);
      case RdbType.COMPACT_HASH_LISTPACK -> compactHash(in, true);
      case RdbType.LIST -> list(strings(in, in.length()));
      case RdbType.LIST_ZIPLIST -> list(pack(in, CompactEncodings::ziplist));
      case RdbType.LIST_ZIPLISTS -> list(readListNodes(in, false));
      case RdbType.LIST_LISTPACKS -> list(readListNodes(in, true));
      case RdbType.SORTED_SET -> sortedSet(in, false);
      case RdbType.SORTED_SET_TEXT -> sortedSet(in, true);
      case RdbType.SORTED_SET_ZIPLIST -> sortedSet(pack(in, CompactEncodings::ziplist));
      case RdbType.SORTED_SET_LISTPACK -> sortedSet(pack(in, CompactEncodings::listpack));
      case RdbType.STREAM,
          RdbType.STREAM_WITH_COUNTS,
          RdbType.STREAM_WITH_ACTIVE_TIMES,
          RdbType.STREAM_WITH_PRODUCERS,
          RdbType.STREAM_WITH_RELEASED ->
          StreamPayload.read(type, in, this::watch);
      default -> throw new BadPayloadException("unknown value type");
    };
  }

  private <T extends CollectionValue> T watch(T created) {
    result = created;
    return created;
  }

  private void beforeElement(long bytes) {
    maxStringBytes = Math.max(maxStringBytes, bytes);
    long resultBytes = result == null ? 0 : result.bytes();
    beforeGrowth.accept(resultBytes + fieldNameBytes + STRING_COPIES * maxStringBytes);
  }

  private static Elements strings(RdbInput in, int count) {
    return element -> {
      for (int i = 0; i < count; i++) {
        element.accept(in.string());
      }
    };
  }

  private Elements pack(RdbInput in, Unpacker unpacker) {
    return element ->
        unpacker.unpack(
            in.string(),
            bytes -> {
              beforeElement(bytes.length);
              element.accept(bytes);
            });
  }

  /**
   * Reads the elements of a list that is stored as a sequence of nodes. Each node uses one of
   * Redis's two compact encodings. If {@code listpacks} is false, each node is a ziplist.
   * Otherwise, each node is either a listpack or a single large element.
   */
  private Elements readListNodes(RdbInput in, boolean listpacks) {
    return element -> {
      for (int nodes = in.length(); nodes > 0; nodes--) {
        if (!listpacks) {
          pack(in, CompactEncodings::ziplist).forEach(element);
        } else if (in.length() == SINGLE_ELEMENT_NODE) {
          element.accept(in.string());
        } else {
          pack(in, CompactEncodings::listpack).forEach(element);
        }
      }
    };
  }

  private ListValue list(Elements elements) {
    ListValue list = watch(new ListValue());
    View element = new View();
    elements.forEach(each -> list.push(false, element.of(each)));
    return list;
  }

  private SortedSetValue sortedSet(RdbInput in, boolean text) {
    SortedSetValue set = watch(new SortedSetValue(seed));
    View member = new View();
    int members = in.length();
    for (int i = 0; i < members; i++) {
      member.of(in.string());
      add(set, member, text ? in.numberText() : in.number());
    }
    return set;
  }

  private SortedSetValue sortedSet(Elements pairs) {
    SortedSetValue set = watch(new SortedSetValue(seed));
    View member = new View();
    pairs.forEachPair((name, score) -> {
      Double parsed = Numbers.parseDouble(score, 0, score.length);
      add(set, member.of(name), parsed == null ? Double.NaN : parsed);
    });
    return set;
  }

  private void add(SortedSetValue set, View member, double score) {
    if (Double.isNaN(score)) {
      throw new BadPayloadException("invalid score");
    }
    checkUnique(set.put(member, score, limits));
  }

  private SetValue set(Elements members) {
    SetValue set = watch(new SetValue(seed));
    View member = new View();
    members.forEach(each -> checkUnique(set.add(member.of(each), limits)));
    return set;
  }

  private HashValue hash(RdbInput in) {
    HashValue hash = watch(new HashValue(seed));
    View field = new View();
    View value = new View();
    for (int fields = in.length(); fields > 0; fields--) {
      checkUnique(hash.put(in.string(field), in.string(value), limits));
    }
    return hash;
  }

  private HashValue hash(Elements pairs) {
    HashValue hash = watch(new HashValue(seed));
    View field = new View();
    View value = new View();
    pairs.forEachPair(
        (name, content) -> checkUnique(hash.put(field.of(name), value.of(content), limits)));
    return hash;
  }

  /** Reads all field names, and then all values. A listpack of values starts with an unused ID. */
  private HashValue compactHash(RdbInput in, boolean hasPackedValues) {
    Deque<byte[]> fields = new ArrayDeque<>();
    Elements names =
        in.length() == RdbType.PACKED_FIELDS
            ? pack(in, CompactEncodings::listpack)
            : strings(in, in.length());
    names.forEach(name -> {
      fieldNameBytes += FIELD_NAME_OVERHEAD + name.length;
      fields.add(name);
    });
    Elements values =
        hasPackedValues ? pack(in, Deserializer::listpackAfterId) : strings(in, fields.size());
    HashValue hash = watch(new HashValue(seed));
    View field = new View();
    View value = new View();
    values.forEach(content -> {
      if (fields.isEmpty()) {
        throw new BadPayloadException("a value without a field");
      }
      checkUnique(hash.put(field.of(fields.remove()), value.of(content), limits));
    });
    if (!fields.isEmpty()) {
      throw new BadPayloadException("a field without a value");
    }
    return hash;
  }

  private static void listpackAfterId(byte[] bytes, Consumer<byte[]> element) {
    ListpackReader pack = ListpackReader.of(bytes);
    pack.skip();
    while (pack.hasNext()) {
      element.accept(pack.string(new View()).copy());
    }
  }

  private HashValue hashWithTtls(RdbInput in) {
    HashValue hash = watch(new HashValue(seed));
    View field = new View();
    View value = new View();
    long earliest = in.time();
    int fields = in.length();
    for (int i = 0; i < fields; i++) {
      long relativeExpiry = in.longLength();
      field.of(in.string());
      checkUnique(hash.put(field, value.of(in.string()), limits));
      if (relativeExpiry > 0) {
        hash.expiryTime(field, earliest + relativeExpiry - 1);
      }
    }
    return hash;
  }

  /** Reads the earliest expiry time, and then triples of field, value and expiry time or 0. */
  private HashValue listpackWithTtls(RdbInput in) {
    in.time();
    HashValue hash = watch(new HashValue(seed));
    View field = new View();
    View value = new View();
    for (ListpackReader pack = ListpackReader.of(in.string()); pack.hasNext(); ) {
      beforeElement(0);
      checkUnique(hash.put(pack.string(field), pack.string(value), limits));
      expire(hash, field, pack.integer());
    }
    return hash;
  }

  /** Reads triples of field, value and expiry time or -1. */
  private HashValue valkeyHash(RdbInput in) {
    if (!RdbVersion.isValkey(in.version())) {
      throw new BadPayloadException("a type that only release candidates of Redis 7.4 wrote");
    }
    HashValue hash = watch(new HashValue(seed));
    View field = new View();
    View value = new View();
    for (int fields = in.length(); fields > 0; fields--) {
      checkUnique(hash.put(field.of(in.string()), value.of(in.string()), limits));
      expire(hash, field, in.time());
    }
    return hash;
  }

  /** Valkey allows later times than {@code HPEXPIREAT}, with which snapshots restore a field. */
  private static void expire(HashValue hash, View field, long expiryTime) {
    if (expiryTime > 0) {
      hash.expiryTime(field, Math.min(expiryTime, HashValue.LATEST_EXPIRY_MS));
    }
  }

  private static void checkUnique(boolean added) {
    if (!added) {
      throw new BadPayloadException("duplicate element");
    }
  }

  @FunctionalInterface
  private interface Unpacker {
    void unpack(byte[] pack, Consumer<byte[]> element);
  }

  /** Elements that are decoded one at a time. They can be visited only once. */
  @FunctionalInterface
  private interface Elements {
    void forEach(Consumer<byte[]> element);

    default void forEachPair(BiConsumer<byte[], byte[]> pair) {
      List<byte[]> first = new ArrayList<>(1);
      forEach(element -> {
        if (first.isEmpty()) {
          first.add(element);
        } else {
          pair.accept(first.removeFirst(), element);
        }
      });
    }
  }
}
