package dev.trimaran.benchmarks.cache.memory;

import java.util.List;

/**
 * The settings of the memory benchmark.
 *
 * @param rounds the number of rounds. Each round measures every server once for each combination of
 *     {@code entries} and {@code timeToLive}
 * @param entries the entry counts to measure
 * @param timeToLive whether to measure entries without a TTL (false), entries with a TTL (true), or
 *     both
 * @param valueBytes the size of each value; keys have 10 bytes
 * @param restSeconds how long the server stays idle after loading, before its memory is measured
 */
public record MemoryPlan(
    int rounds, List<Long> entries, List<Boolean> timeToLive, int valueBytes, int restSeconds) {

  /** The format of the 10-byte keys. */
  static final String KEY_FORMAT = "k%09d";

  /** The TTL in seconds, which is long enough that no entry expires during a run. */
  static final int TTL_SECONDS = 86_400;

  private static final long MAX_ENTRIES = 999_999_999;

  public MemoryPlan {
    entries = List.copyOf(entries);
    timeToLive = List.copyOf(timeToLive);
    if (rounds < 1 || entries.isEmpty() || timeToLive.isEmpty()) {
      throw new IllegalArgumentException(
          "the plan needs at least one round, one entry count and one TTL variant");
    }
    for (long count : entries) {
      if (count < 1 || count > MAX_ENTRIES) {
        throw new IllegalArgumentException("--entries must be from 1 to 999999999, not " + count);
      }
    }
    if (restSeconds < 0) {
      throw new IllegalArgumentException("--rest must be 0 seconds or more, not " + restSeconds);
    }
    if (valueBytes < 12 || valueBytes > 1 << 20) {
      throw new IllegalArgumentException(
          "--value must be from 12 to 1048576 bytes, not " + valueBytes);
    }
  }

  /**
   * One combination of settings to measure, which is a row of the result table.
   *
   * @param entries the number of entries
   * @param timeToLive whether the entries have a TTL
   */
  public record Shape(long entries, boolean timeToLive) {}

  List<Shape> shapes() {
    return entries.stream()
        .flatMap(count -> timeToLive.stream().map(hasTtl -> new Shape(count, hasTtl)))
        .toList();
  }
}
