package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.Objects;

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
    return prefix.concat(ByteString.copyFrom(keys.encode(Objects.requireNonNull(key, "key"))));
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
