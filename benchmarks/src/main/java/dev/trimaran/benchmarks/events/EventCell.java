package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.machine.CpuReading;

/**
 * One event store measurement.
 *
 * @param row the name of the workload
 * @param clients the number of concurrent clients
 * @param rival the name of the system
 * @param round the round, starting at 1
 * @param eventsPerSecond the events appended or read per second
 * @param p50Ms the median latency of a call, in milliseconds
 * @param p99Ms the 99th percentile latency of a call, in milliseconds
 * @param errors the number of failed calls
 * @param serverMicros the servers' CPU microseconds per event
 * @param clientMicros the load generator's CPU microseconds per event
 * @param foreignPercent the CPU use of all other processes, in percent of one core
 */
public record EventCell(
    String row,
    int clients,
    String rival,
    int round,
    double eventsPerSecond,
    double p50Ms,
    double p99Ms,
    long errors,
    double serverMicros,
    double clientMicros,
    double foreignPercent) {

  static EventCell of(EventRow row, String rival, int round, LoadResult load, CpuReading cpu) {
    double perSecond = load.perSecond() * row.events();
    double events = perSecond * cpu.wall();
    return new EventCell(
        row.name(),
        row.clients(),
        rival,
        round,
        perSecond,
        load.micros().getValueAtPercentile(50) / 1e3,
        load.micros().getValueAtPercentile(99) / 1e3,
        load.errors(),
        1e6 * cpu.servers() / events,
        1e6 * cpu.client() / events,
        cpu.foreignPercent());
  }
}
