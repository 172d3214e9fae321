package dev.trimaran.cache.core.commands.digest;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.cache.core.commands.hash.HashValue;
import dev.trimaran.cache.core.commands.list.ListValue;
import dev.trimaran.cache.core.commands.set.SetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.commands.stream.StreamValue;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * A digest of values that equals the result of Redis's {@code DEBUG DIGEST} for the same values.
 *
 * <p>It is built from two operations. <em>Adding</em> combines a SHA-1 hash by XOR, so the order
 * does not matter; it is used for the elements of sets and hashes, and for keys. <em>Mixing</em>
 * adds and then hashes the result again, so the order matters; it is used for lists and streams.
 * The digest covers whether a key has a TTL, but not its expiry time.
 */
public final class Digest {

  private static final int SCAN_BATCH = 1024;
  private static final byte[] EXPIRES = "!!expire!!".getBytes(US_ASCII);
  private static final byte[] FIELD_EXPIRES = "!!hexpire!!".getBytes(US_ASCII);

  private final MessageDigest sha1 = Digests.sha1();
  private final byte[] sum = new byte[sha1.getDigestLength()];

  /** Creates an empty digest, which consists of zeros. */
  public Digest() {}

  /** Returns the digest of all databases. On a cluster node, it includes the replicas. */
  public static Digest of(Databases databases) {
    Digest total = new Digest();
    for (int number = 0; number < databases.count(); number++) {
      Keyspace keys = databases.database(number);

      boolean[] hasKeys = {false};
      long cursor = 0;
      do {
        cursor =
            keys.scanAll(
                cursor,
                SCAN_BATCH,
                place -> {
                  if (!hasKeys[0]) {
                    hasKeys[0] = true;
                    total.mix(keys.number());
                  }
                  total.add(entry(keys, place));
                });
      } while (cursor != 0);
    }
    return total;
  }

  private static Digest entry(Keyspace keys, long place) {
    Digest entry = new Digest();
    entry.mix(keys.keyArray(place), keys.keyOffset(place), keys.keyLength(place));
    return entry.value(keys, place);
  }

  /** Includes the value of an entry in this digest, and returns this digest. */
  public Digest value(Keyspace keys, long place) {
    ValueType type = keys.type(place);
    mix(typeCode(type));
    switch (type) {
      case STRING -> mix(keys.array(place), keys.offset(place), keys.length(place));
      case LIST -> ((ListValue) keys.collection(place)).forEach(this::mix);
      case SET ->
          ((SetValue) keys.collection(place))
              .forEach((member, value) -> add(member.array(), member.offset(), member.length()));
      case SORTED_SET -> sortedSet((SortedSetValue) keys.collection(place));
      case HASH -> hash((HashValue) keys.collection(place));
      case STREAM -> stream((StreamValue) keys.collection(place));
    }
    if (keys.expiryTime(place) != Keyspace.NO_EXPIRY) {
      add(EXPIRES, 0, EXPIRES.length);
    }
    return this;
  }

  /** Returns Redis's code for a type. */
  private static int typeCode(ValueType type) {
    return switch (type) {
      case STRING -> 0;
      case LIST -> 1;
      case SET -> 2;
      case SORTED_SET -> 3;
      case HASH -> 4;
      case STREAM -> 6;
    };
  }

  private void sortedSet(SortedSetValue set) {
    View text = new View();
    set.members()
        .forEach((member, score) -> {
          Digest element = new Digest();
          element.mix(member);
          element.mix(text.of(Numbers.format(score)));
          add(element);
        });
  }

  private void hash(HashValue hash) {
    hash.forEach((field, value) -> {
      Digest element = new Digest();
      element.mix(field);
      element.mix(value);
      if (hash.expiryTime(field) != Keyspace.NO_EXPIRY) {
        element.add(FIELD_EXPIRES, 0, FIELD_EXPIRES.length);
      }
      add(element);
    });
  }

  /** As in Redis, only a stream's entries are included, not its last ID or its consumer groups. */
  private void stream(StreamValue stream) {
    View text = new View();
    stream.forEach(
        id -> mix(text.of(id.toString().replace('-', '.').getBytes(US_ASCII))), this::mix);
  }

  private void add(Digest other) {
    add(other.sum, 0, other.sum.length);
  }

  private void add(byte[] array, int offset, int length) {
    sha1.update(array, offset, length);
    byte[] digest = sha1.digest();
    for (int i = 0; i < sum.length; i++) {
      sum[i] ^= digest[i];
    }
  }

  private void mix(View bytes) {
    mix(bytes.array(), bytes.offset(), bytes.length());
  }

  private void mix(int number) {
    byte[] bytes = {
      (byte) (number >>> 24), (byte) (number >>> 16), (byte) (number >>> 8), (byte) number
    };
    mix(bytes, 0, bytes.length);
  }

  private void mix(byte[] array, int offset, int length) {
    add(array, offset, length);
    System.arraycopy(sha1.digest(sum), 0, sum, 0, sum.length);
  }

  /** Returns the digest as 40 lower-case hexadecimal digits. */
  @Override
  public String toString() {
    return HexFormat.of().formatHex(sum);
  }
}
