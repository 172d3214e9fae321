package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.base.value.Codec;
import dev.trimaran.client.codec.Codecs;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the entries of a map and those of the store.
 *
 * @param prefix the start of all keys, which ends with a slash
 */
record MapLayout<K, V>(ByteString prefix, Codec<K> keys, Codec<V> values) {
  /** Returns the first key after the map. */
  ByteString end() {
    return Requests.endOf(prefix);
  }

  RangeRequest.Builder range() {
    return RangeRequest.newBuilder().setKey(prefix).setRangeEnd(end());
  }

  ByteString encodeKey(K key) {
    return prefix.concat(
        ByteString.copyFrom(Codecs.forLookup(keys, Objects.requireNonNull(key, "key"))));
  }

  /** Encodes the key of a write, which is rejected if it could collide with another key. */
  ByteString encodeNewKey(K key) {
    return prefix.concat(
        ByteString.copyFrom(Codecs.forNewKey(keys, Objects.requireNonNull(key, "key"))));
  }

  /** Returns empty for an object that cannot be a key of this map. */
  Optional<K> asKey(@Nullable Object key) {
    return cast(keys, key);
  }

  Optional<V> asValue(@Nullable Object value) {
    return cast(values, value);
  }

  @SuppressWarnings(
      "unchecked") // The application's own codec throws a ClassCastException, as Map allows.
  private static <T> Optional<T> cast(Codec<T> codec, @Nullable Object value) {
    return Optional.ofNullable((T) value).filter(each -> Codecs.accepts(codec, each));
  }

  Map.Entry<K, V> decodeEntry(KeyValue entry) {
    return Map.entry(decodeKey(entry), decodeValue(entry));
  }

  ByteString encodeValue(V value) {
    return ByteString.copyFrom(values.encode(Objects.requireNonNull(value, "value")));
  }

  K decodeKey(KeyValue entry) {
    return decode(keys, entry.getKey().substring(prefix.size()), entry);
  }

  V decodeValue(KeyValue entry) {
    return decode(values, entry.getValue(), entry);
  }

  /** Decodes a part of an entry, and names the entry in a failure. */
  static <T> T decode(Codec<T> codec, ByteString bytes, KeyValue entry) {
    try {
      return Objects.requireNonNull(codec.decode(bytes.toByteArray()), "the codec returned null");
    } catch (TrimaranException e) {
      throw e.withMessage("cannot read " + entry.getKey().toStringUtf8() + ": " + e.message());
    }
  }
}
