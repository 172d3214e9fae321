package dev.trimaran.chaos.process.run;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link Runner}.
 *
 * @param seed the seed for the choices of the {@link Nemesis}
 * @param warmUp the time for which the clients run before the schedule starts
 * @param keep the files to keep if the run passes. A failed run keeps all files
 * @param maxPause the longest acceptable gap between two acknowledged writes of a workload, or null
 *     for a run with faults. Such a run must inject at least one fault, or it would prove nothing
 */
public record RunSettings(long seed, Duration warmUp, Keep keep, @Nullable Duration maxPause) {

  /** The files that remain after a run. */
  public enum Keep {
    NOTHING,
    /** The traces, logs and histories, but not the nodes' data. */
    TRACES,
    EVERYTHING
  }

  /** Returns the settings of a run with faults. */
  public static RunSettings of(long seed, Duration warmUp, boolean keep) {
    return new RunSettings(seed, warmUp, keep ? Keep.EVERYTHING : Keep.NOTHING, null);
  }
}
