package dev.trimaran.cache.core.commands.dump;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.hash.HashValue;
import dev.trimaran.cache.core.commands.set.SetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.cache.core.store.rdb.RdbInput;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import dev.trimaran.cache.core.store.rdb.RdbVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Inspects and converts {@code DUMP} payloads outside a cache, for the tools that move data between
 * servers. All methods throw a {@link BadPayloadException} if a payload is malformed.
 */
public final class Payloads {

  /** The contents of a hash whose fields have all expired, and therefore of a missing key. */
  private static final List<ByteBuffer> NOTHING = List.of();

  private static final ValueLimits LIMITS = new ValueLimits();
  private static final int FOOTER_BYTES = 10;

  private Payloads() {}

  /** Describes the contents of a payload that the cache cannot store, or returns null. */
  public static @Nullable String unsupported(byte[] payload) {
    RdbInput in = input(payload);
    int type = in.type();
    return switch (type) {
      case RdbType.MODULE -> "module type " + RdbType.moduleName(in.longLength());
      case RdbType.KEY_METADATA -> "module metadata";
      default -> RdbType.unsupported(type, in.version());
    };
  }

  /**
   * Returns whether two payloads have the same value, regardless of their encodings. Null stands
   * for a missing key.
   *
   * @param nowMs hash fields that expire at or before this time are ignored
   */
  public static boolean haveSameValue(byte @Nullable [] one, byte @Nullable [] other, long nowMs) {
    if (one != null
        && other != null
        && Arrays.equals(
            one, 0, one.length - FOOTER_BYTES, other, 0, other.length - FOOTER_BYTES)) {
      return true;
    }
    return contents(one, nowMs).equals(contents(other, nowMs));
  }

  /** Returns the type and the elements of a value, in an order that does not depend on hashing. */
  private static List<ByteBuffer> contents(byte @Nullable [] payload, long nowMs) {
    if (payload == null) {
      return NOTHING;
    }
    RdbInput in = input(payload);
    int type = in.type();
    if (type == RdbType.STRING) {
      return List.of(ByteBuffer.wrap(in.string()));
    }
    CollectionValue value = new Deserializer(LIMITS, 0).collection(type, in);
    List<ByteBuffer> elements = new ArrayList<>();
    View none = new View();
    switch (value) {
      case HashValue hash ->
          hash.forEach((field, content) -> {
            long expiryTime = hash.expiryTime(field);
            if (expiryTime == Keyspace.NO_EXPIRY || expiryTime > nowMs) {
              elements.add(element(field, content, expiryTime));
            }
          });
      case SetValue set -> set.forEach((member, view) -> elements.add(element(member, none, 0)));
      // Adding 0.0 turns -0 into 0, which a compact encoding does too.
      case SortedSetValue set ->
          set.members()
              .forEach((member, score) ->
                  elements.add(element(member, none, Double.doubleToLongBits(score + 0.0))));
      default -> elements.add(ByteBuffer.wrap(new Serializer().serialize(value)));
    }
    if (elements.isEmpty()) {
      return NOTHING;
    }
    elements.sort(null);
    elements.add(ByteBuffer.wrap(value.type().text().getBytes(US_ASCII)));
    return elements;
  }

  private static ByteBuffer element(View name, View content, long number) {
    return ByteBuffer.allocate(Integer.BYTES + name.length() + content.length() + Long.BYTES)
        .putInt(name.length())
        .put(name.array(), name.offset(), name.length())
        .put(content.array(), content.offset(), content.length())
        .putLong(number)
        .flip();
  }

  /** Returns a payload that Valkey 9 reads. Valkey has its own encoding of hash field TTLs. */
  public static byte[] forValkey(byte[] payload) {
    RdbInput in = input(payload);
    int type = in.type();
    int version = in.version();
    boolean isShared = version <= RdbVersion.REDIS_7_2 && type != RdbType.HASH_WITH_TTLS;
    if (isShared || version == RdbVersion.VALKEY_9) {
      return payload;
    }
    if (type == RdbType.STRING) {
      byte[] string = in.string();
      return new Serializer().serialize(string, 0, string.length);
    }
    CollectionValue value = new Deserializer(LIMITS, 0).collection(type, in);
    if (!(value instanceof HashValue hash && hash.hasTtls())) {
      return new Serializer().serialize(value);
    }
    RdbOutput out = new RdbOutput().type(RdbType.VALKEY_HASH_WITH_TTLS).length(hash.size());
    hash.forEach((field, content) -> {
      long expiryTime = hash.expiryTime(field);
      out.string(field.array(), field.offset(), field.length())
          .string(content.array(), content.offset(), content.length())
          .time(expiryTime == Keyspace.NO_EXPIRY ? -1 : expiryTime);
    });
    return out.finish(RdbVersion.VALKEY_9);
  }

  /** Returns the lowest {@link RdbVersion} of a file that may contain the payload. */
  public static int fileVersion(byte[] payload) {
    return Math.max(input(payload).version(), RdbVersion.requiredBy(payload[0]));
  }

  private static RdbInput input(byte[] payload) {
    if (payload.length < FOOTER_BYTES) {
      throw new BadPayloadException("footer");
    }
    return new RdbInput(payload, 0, payload.length);
  }
}
