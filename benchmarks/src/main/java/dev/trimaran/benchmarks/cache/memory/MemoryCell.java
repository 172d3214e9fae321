package dev.trimaran.benchmarks.cache.memory;

/**
 * One memory measurement.
 *
 * @param shape the number of entries and whether they have a TTL
 * @param server the server's name
 * @param round the number of the repetition, starting at 1
 * @param residentEmpty the resident memory before loading, in bytes
 * @param residentLoaded the resident memory 2 seconds after loading, in bytes
 * @param residentAtRest the resident memory after the server has then been idle for a while, in
 *     bytes
 * @param loadPerSecond the entries loaded per second over one connection
 * @param cpuSecondsPerMillion the server's CPU seconds per million entries loaded
 * @param foreignPercent the CPU use of all processes except the server and the loader, in percent
 *     of one core
 */
public record MemoryCell(
    MemoryPlan.Shape shape,
    String server,
    int round,
    long residentEmpty,
    long residentLoaded,
    long residentAtRest,
    double loadPerSecond,
    double cpuSecondsPerMillion,
    double foreignPercent) {

  /** Returns the growth in resident memory per entry, measured after the idle time. */
  public double bytesPerEntry() {
    return (residentAtRest - residentEmpty) / (double) shape.entries();
  }
}
