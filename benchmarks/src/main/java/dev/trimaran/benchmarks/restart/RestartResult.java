package dev.trimaran.benchmarks.restart;

/**
 * The result of the restart benchmark. Memory and disk use are measured on the node that is
 * restarted.
 *
 * @param rival the name of the system
 * @param keys the number of keys, each written once
 * @param valueBytes the size of each value
 * @param loadPerSecond the puts per second during loading, with 1,000 puts in flight
 * @param restartSeconds the time from the start of the process to its first response to a
 *     linearizable read
 * @param residentEmpty the node's resident memory before loading, in bytes
 * @param residentLoaded the node's resident memory after loading, in bytes
 * @param residentRestarted the node's resident memory after the restart, in bytes
 * @param diskBytes the size of the node's data directory
 */
public record RestartResult(
    String rival,
    long keys,
    int valueBytes,
    double loadPerSecond,
    double restartSeconds,
    long residentEmpty,
    long residentLoaded,
    long residentRestarted,
    long diskBytes) {

  /** Returns the growth in resident memory per key, measured after the restart. */
  public double bytesPerKey() {
    return (residentRestarted - residentEmpty) / (double) keys;
  }
}
