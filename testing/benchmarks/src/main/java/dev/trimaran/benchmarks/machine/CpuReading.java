package dev.trimaran.benchmarks.machine;

/**
 * The CPU time used during an interval, in seconds.
 *
 * @param wall the length of the interval
 * @param client the time used by this process
 * @param servers the time used by the server processes
 * @param foreign the time used by everything else, including kernel interrupts
 */
public record CpuReading(double wall, double client, double servers, double foreign) {

  /**
   * Returns the CPU use of other processes in percent of one core. For example, 200 means two busy
   * cores.
   */
  public double foreignPercent() {
    return 100 * foreign / wall;
  }
}
