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
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Deserializes a value from any of the RDB encodings of its type. */
final class Deserializer {

  /**
   * The RDB code that marks a list node as a single element. Other nodes hold several elements in a
   * listpack, a compact Redis encoding.
   */
  private static final int SINGLE_ELEMENT_NODE = 1;

  private final ValueLimits limits;
  private final long seed;

  Deserializer(ValueLimits limits, long seed) {
    this.limits = limits;
    this.seed = seed;
  }

  CollectionValue collection(int type, RdbInput in) {
    return switch (type) {
      case RdbType.SET -> set(strings(in, in.length()));
      case RdbType.SET_INTEGERS -> set(pack(in, CompactEncodings::integers));
      case RdbType.SET_LISTPACK -> set(pack(in, CompactEncodings::listpack));
      case RdbType.HASH -> hash(strings(in, 2 * in.length()));
      case RdbType.HASH_WITH_TTLS -> hashWithTtls(in);
      case RdbType.HASH_LISTPACK_WITH_TTLS -> listpackWithTtls(in);
      case RdbType.VALKEY_HASH_WITH_TTLS -> valkeyHash(in);
      case RdbType.HASH_ZIPMAP -> hash(pack(in, CompactEncodings::zipmap));
      case RdbType.HASH_ZIPLIST -> hash(pack(in, CompactEncodings::ziplist));
      case RdbType.HASH_LISTPACK -> hash(pack(in, CompactEncodings::listpack));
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
          StreamPayload.read(type, in);
      default -> throw new BadPayloadException("unknown value type");
    };
  }

  private static List<byte[]> strings(RdbInput in, int count) {
    List<byte[]> strings = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      strings.add(in.string());
    }
    return strings;
  }

  private static List<byte[]> pack(RdbInput in, Unpacker unpacker) {
    List<byte[]> strings = new ArrayList<>();
    unpacker.unpack(in.string(), strings::add);
    return strings;
  }

  /**
   * Reads the elements of a list that is stored as a sequence of nodes. Each node uses one of
   * Redis's two compact encodings. If {@code listpacks} is false, each node is a ziplist.
   * Otherwise, each node is either a listpack or a single large element.
   */
  private static List<byte[]> readListNodes(RdbInput in, boolean listpacks) {
    List<byte[]> elements = new ArrayList<>();
    int nodes = in.length();
    for (int i = 0; i < nodes; i++) {
      if (!listpacks) {
        CompactEncodings.ziplist(in.string(), elements::add);
      } else if (in.length() == SINGLE_ELEMENT_NODE) {
        elements.add(in.string());
      } else {
        CompactEncodings.listpack(in.string(), elements::add);
      }
    }
    return elements;
  }

  private static ListValue list(List<byte[]> elements) {
    ListValue list = new ListValue();
    View element = new View();
    elements.forEach(each -> list.push(false, element.of(each)));
    return list;
  }

  private SortedSetValue sortedSet(RdbInput in, boolean text) {
    SortedSetValue set = new SortedSetValue(seed);
    View member = new View();
    int members = in.length();
    for (int i = 0; i < members; i++) {
      member.of(in.string());
      add(set, member, text ? in.numberText() : in.number());
    }
    return set;
  }

  private SortedSetValue sortedSet(List<byte[]> pairs) {
    SortedSetValue set = new SortedSetValue(seed);
    View member = new View();
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      byte[] score = pairs.get(i + 1);
      Double parsed = Numbers.parseDouble(score, 0, score.length);
      add(set, member.of(pairs.get(i)), parsed == null ? Double.NaN : parsed);
    }
    return set;
  }

  private void add(SortedSetValue set, View member, double score) {
    if (Double.isNaN(score)) {
      throw new BadPayloadException("invalid score");
    }
    checkUnique(set.put(member, score, limits));
  }

  private SetValue set(List<byte[]> members) {
    SetValue set = new SetValue(seed);
    View member = new View();
    for (byte[] each : members) {
      checkUnique(set.add(member.of(each), limits));
    }
    return set;
  }

  private HashValue hash(List<byte[]> pairs) {
    HashValue hash = new HashValue(seed);
    View field = new View();
    View value = new View();
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      checkUnique(hash.put(field.of(pairs.get(i)), value.of(pairs.get(i + 1)), limits));
    }
    return hash;
  }

  private HashValue hashWithTtls(RdbInput in) {
    HashValue hash = new HashValue(seed);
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
    HashValue hash = new HashValue(seed);
    View field = new View();
    View value = new View();
    for (ListpackReader pack = ListpackReader.of(in.string()); pack.hasNext(); ) {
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
    HashValue hash = new HashValue(seed);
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
}
