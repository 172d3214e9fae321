package dev.trimaran.base.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;

/**
 * A reservation is a unique cache entry that stands for a missing value. A Spring transaction
 * stores one to detect an eviction before its commit. Readers treat a reservation as a miss.
 */
public final class Reservations {
  /** Spring's caches of all releases treat an entry with these first two bytes as a miss. */
  private static final String HEAD = "\377\376reserved:";

  private static final byte[] HEAD_BYTES = HEAD.getBytes(ISO_8859_1);

  /** Marks a codec that receives reservations. The client hides them from all other codecs. */
  public interface Reader {}

  private Reservations() {}

  /** Returns the reservation with an ID, which must be ASCII. */
  public static byte[] of(String id) {
    return (HEAD + id).getBytes(ISO_8859_1);
  }

  public static boolean isReservation(byte[] entry) {
    return Arrays.mismatch(entry, HEAD_BYTES) == HEAD_BYTES.length;
  }

  public static String id(byte[] reservation) {
    return new String(reservation, ISO_8859_1).substring(HEAD.length());
  }
}
