package dev.trimaran.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Names the markers of one cache. A marker is a key that exists while another key is being loaded.
 * A scan does not find leases, so {@code clear} needs the markers to cancel the loads.
 *
 * <p>A marker's name is a label, the label's CRC, and the name of the loaded key. Appending a CRC
 * returns the checksum to its initial state, so both keys have the same hash slot and primary.
 */
final class LoadMarkers {
  static final String LABEL = "#loading";

  private final byte[] head;

  LoadMarkers(byte[] prefix) {
    byte[] label;
    byte[] crc;
    int attempt = 0;
    do {
      label = (LABEL + attempt++).getBytes(UTF_8);
      byte[] start = join(prefix, label);
      crc = ByteBuffer.allocate(2).putShort((short) HashSlots.crc(start, 0, start.length)).array();
    } while (!isPlain(crc[0]) || !isPlain(crc[1]));
    head = join(join(label, crc), prefix);
  }

  /** Accepts printable ASCII up to the braces, which would form a hash tag. */
  private static boolean isPlain(byte character) {
    return character > ' ' && character < '{';
  }

  private static byte[] join(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }

  Key of(Key loaded) {
    return new Key(join(head, loaded.bytes));
  }

  boolean isMarker(Key key) {
    return key.bytes.length >= head.length
        && Arrays.equals(key.bytes, 0, head.length, head, 0, head.length);
  }

  /** The inverse of {@link #of}. */
  Key loadedKey(Key marker) {
    return new Key(Arrays.copyOfRange(marker.bytes, head.length, marker.bytes.length));
  }
}
