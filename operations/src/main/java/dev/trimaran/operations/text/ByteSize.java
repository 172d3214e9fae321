package dev.trimaran.operations.text;

import java.util.Locale;

/** Formats byte counts for display. */
public final class ByteSize {

  private ByteSize() {}

  /** Formats a size with the largest decimal unit that fits, such as {@code 1.5 MB}. */
  public static String text(long bytes) {
    if (bytes < 1000) {
      return bytes + " B";
    }
    double scaled = bytes / 1000.0;
    for (String unit : new String[] {"kB", "MB", "GB"}) {
      if (scaled < 1000) {
        return String.format(Locale.ROOT, "%.1f %s", scaled, unit);
      }
      scaled /= 1000;
    }
    return String.format(Locale.ROOT, "%.1f TB", scaled);
  }
}
