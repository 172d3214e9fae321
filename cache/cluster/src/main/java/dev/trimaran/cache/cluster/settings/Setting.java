package dev.trimaran.cache.cluster.settings;

/**
 * A value and the time at which it was set.
 *
 * @param timeMs wall-clock time, or 0 for a configured value that has never been seen to change
 */
public record Setting(long timeMs, String value) {

  public static final Setting NONE = new Setting(0, "");

  /** Equal times are ordered by value, so that all nodes choose the same winner. */
  public boolean isNewerThan(Setting other) {
    return timeMs != other.timeMs ? timeMs > other.timeMs : value.compareTo(other.value) > 0;
  }

  /** Omits the value, which may be a password. */
  @Override
  public String toString() {
    return "setting of " + timeMs;
  }
}
