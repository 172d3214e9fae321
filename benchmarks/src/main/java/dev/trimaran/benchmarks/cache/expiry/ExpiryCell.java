package dev.trimaran.benchmarks.cache.expiry;

/**
 * One measurement of how promptly a server expires keys. If too few expiry notifications arrived to
 * determine a percentile, the value of that percentile is a lower bound.
 *
 * @param others the number of other keys with a TTL that the server held during the measurement
 * @param server the server's name
 * @param round the number of the repetition, starting at 1
 * @param probes the number of keys whose expiry was timed
 * @param arrived the number of notifications received in time
 * @param p50Ms the median delay from expiry time to notification, in milliseconds
 * @param p99Ms the 99th percentile of the delay, in milliseconds
 * @param maxMs the maximum delay, in milliseconds
 * @param serverPercent the server's CPU use from the first expiry onward, in percent of one core
 * @param foreignPercent the CPU use of all other processes, in percent of one core
 */
public record ExpiryCell(
    long others,
    String server,
    int round,
    int probes,
    int arrived,
    double p50Ms,
    double p99Ms,
    double maxMs,
    double serverPercent,
    double foreignPercent) {}
