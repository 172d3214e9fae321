package dev.trimaran.cli.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Selects a single key, a range of keys, all keys with a prefix, or all keys from a given key
 * onward.
 */
final class KeyRange {

  /** The range end that etcd interprets as unbounded. */
  private static final ByteString NO_END = ByteString.copyFrom(new byte[] {0});

  @Parameters(index = "0", paramLabel = "KEY", description = "Key, or the first key of a range.")
  String key = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "RANGE_END",
      description = "End of the key range. RANGE_END itself is not included in the range.")
  @Nullable String rangeEnd;

  @Option(names = "--prefix", description = "Select all keys that start with KEY.")
  boolean prefix;

  @Option(
      names = "--from-key",
      description = "Select all keys that are greater than or equal to KEY.")
  boolean fromKey;

  /** Returns the first key of the range, or the smallest possible key if the range has no start. */
  ByteString start() {
    boolean all = key.isEmpty() && (prefix || fromKey);
    return all ? NO_END : ByteString.copyFromUtf8(key);
  }

  /**
   * Returns the protocol's {@code range_end}: empty for a single key, and a zero byte for an
   * unbounded range.
   */
  ByteString end() {
    if ((prefix ? 1 : 0) + (fromKey ? 1 : 0) + (rangeEnd != null ? 1 : 0) > 1) {
      throw TrimaranException.usage(
          "--prefix, --from-key and RANGE_END cannot be combined", "specify only one of them");
    }
    if (rangeEnd != null) {
      return ByteString.copyFromUtf8(rangeEnd);
    }
    if (fromKey || prefix && key.isEmpty()) {
      return NO_END;
    }
    return prefix ? afterPrefix(start()) : ByteString.EMPTY;
  }

  boolean isOneKey() {
    return rangeEnd == null && !prefix && !fromKey;
  }

  /** Returns the smallest key that is greater than every key with the prefix. */
  static ByteString afterPrefix(ByteString prefix) {
    byte[] end = prefix.toByteArray();
    for (int i = end.length - 1; i >= 0; i--) {
      if (end[i] != (byte) 0xff) {
        end[i]++;
        return ByteString.copyFrom(end, 0, i + 1);
      }
    }
    return NO_END;
  }
}
