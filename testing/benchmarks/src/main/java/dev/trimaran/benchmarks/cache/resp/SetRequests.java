package dev.trimaran.benchmarks.cache.resp;

import dev.trimaran.chaos.process.resp.RespClient;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Generates one write request for each numbered key. The reply to each write is a single line.
 *
 * <p>Each value starts with the key's number, so that all values are different, and is padded with
 * dots.
 */
public final class SetRequests {

  private final String format;
  private final int valueBytes;
  private final int timeToLive;
  private final boolean memcached;

  private SetRequests(String format, int valueBytes, int timeToLive, boolean memcached) {
    this.format = format;
    this.valueBytes = valueBytes;
    this.timeToLive = timeToLive;
    this.memcached = memcached;
  }

  /**
   * Returns requests that use the Redis {@code SET} command.
   *
   * @param format the {@link String#format} pattern that turns a number into a key
   * @param valueBytes the size of each value, at least 12
   * @param timeToLive the TTL in seconds, or 0 for none
   */
  public static SetRequests redis(String format, int valueBytes, int timeToLive) {
    return new SetRequests(format, valueBytes, timeToLive, false);
  }

  /** Like {@link #redis}, but uses memcached's {@code set} command. */
  public static SetRequests memcached(String format, int valueBytes, int timeToLive) {
    return new SetRequests(format, valueBytes, timeToLive, true);
  }

  /** Returns the first byte of a successful reply. */
  byte successByte() {
    return (byte) (memcached ? 'S' : '+');
  }

  /**
   * Returns the encoded request for key number 0. To produce the request for another key, copy this
   * request and overwrite its digits with {@link Template#number}.
   */
  Template template() {
    String key = String.format(Locale.ROOT, format, 0);
    String value = ".".repeat(valueBytes);
    String text;
    if (memcached) {
      text = "set " + key + " 0 " + timeToLive + " " + valueBytes + "\r\n" + value + "\r\n";
    } else if (timeToLive == 0) {
      text = array("SET", key, value);
    } else {
      text = array("SET", key, value, "EX", Integer.toString(timeToLive));
    }
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    return new Template(bytes, text.indexOf(key) + key.length(), text.indexOf(value), key);
  }

  private static String array(String... words) {
    return new String(RespClient.request(words), StandardCharsets.US_ASCII);
  }

  /**
   * An encoded request with a placeholder for the key number.
   *
   * @param bytes the complete request
   * @param keyEnd the offset at which the key's digits end
   * @param value the offset at which the value starts
   * @param key the key for number 0
   */
  @SuppressWarnings("ArrayRecordComponent") // used only by the loader and never compared
  record Template(byte[] bytes, int keyEnd, int value, String key) {

    private static final int DIGITS_IN_VALUE = 10;

    /** Returns the number of digits at the end of the key. */
    int keyDigits() {
      int digits = 0;
      while (digits < key.length() && key.charAt(key.length() - 1 - digits) == '0') {
        digits++;
      }
      return digits;
    }

    /**
     * Writes {@code number} into the key and value of the request that starts at offset {@code at}
     * in {@code out}.
     */
    void number(byte[] out, int at, long number, int keyDigits) {
      digits(out, at + keyEnd, keyDigits, number);
      digits(out, at + value + DIGITS_IN_VALUE, DIGITS_IN_VALUE, number);
    }

    private static void digits(byte[] out, int end, int count, long number) {
      long rest = number;
      for (int i = 1; i <= count; i++) {
        out[end - i] = (byte) ('0' + rest % 10);
        rest /= 10;
      }
    }
  }
}
