package dev.trimaran.benchmarks.kv;

import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.machine.CpuReading;

/**
 * One key-value measurement.
 *
 * @param operation {@code put} or {@code range}
 * @param round the round, starting at 1
 * @param perSecond the successful requests per second
 * @param p50Ms the median latency in milliseconds
 * @param p99Ms the 99th percentile latency in milliseconds
 * @param errors the number of failed requests
 * @param serverMicros the CPU microseconds of all nodes per request
 * @param clientMicros the load generator's CPU microseconds per request
 * @param foreignPercent the CPU use of all other processes, in percent of one core
 */
public record KvCell(
    String operation,
    int clients,
    String rival,
    int round,
    double perSecond,
    double p50Ms,
    double p99Ms,
    long errors,
    double serverMicros,
    double clientMicros,
    double foreignPercent) {

  /** Identifies a measurement by its operation, client count, system and round. */
  record MeasurementId(String operation, int clients, String rival, int round) {}

  static KvCell of(MeasurementId place, LoadResult load, CpuReading cpu) {
    double requests = load.perSecond() * cpu.wall();
    return new KvCell(
        place.operation(),
        place.clients(),
        place.rival(),
        place.round(),
        load.perSecond(),
        load.micros().getValueAtPercentile(50) / 1e3,
        load.micros().getValueAtPercentile(99) / 1e3,
        load.errors(),
        1e6 * cpu.servers() / requests,
        1e6 * cpu.client() / requests,
        cpu.foreignPercent());
  }
}
