package dev.trimaran.raft.node.simulation;

import dev.trimaran.raft.node.simulation.cluster.Coverage;
import dev.trimaran.raft.node.simulation.cluster.CoveragePoint;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Runs many seeds, each twice, and collects their coverage. */
final class SeedSweep {

  /**
   * The result of a sweep.
   *
   * @param virtualNanos virtual time of all runs, including repetitions
   * @param bySeed the coverage of each seed
   */
  record Report(long virtualNanos, long wallNanos, SortedMap<Long, Coverage> bySeed) {

    /** The coverage of all seeds together. */
    Coverage seen() {
      Coverage all = new Coverage();
      bySeed.values().forEach(all::add);
      return all;
    }

    /**
     * Greedily selects a small set of seeds in which {@code times} seeds reach each coverage point,
     * or as many as the sweep found.
     */
    SortedSet<Long> covering(int times) {
      List<CoveragePoint> missing = new ArrayList<>();
      for (int i = 0; i < times; i++) {
        missing.addAll(List.of(CoveragePoint.values()));
      }
      SortedSet<Long> chosen = new TreeSet<>();
      while (chosen.size() < bySeed.size()) {
        long best =
            bySeed.keySet().stream()
                .filter(seed -> !chosen.contains(seed))
                .max(Comparator.comparing(seed -> reached(seed, missing).size()))
                .orElseThrow();
        List<CoveragePoint> reached = reached(best, missing);
        if (reached.isEmpty()) {
          break;
        }
        reached.forEach(missing::remove);
        chosen.add(best);
      }
      return chosen;
    }

    private List<CoveragePoint> reached(long seed, List<CoveragePoint> points) {
      Coverage coverage = Objects.requireNonNull(bySeed.get(seed));
      return points.stream().distinct().filter(point -> coverage.count(point) > 0).toList();
    }

    @Override
    public String toString() {
      double hours = virtualNanos / 3.6e12;
      return String.format(
          Locale.ROOT,
          ("%d seeds, each twice: %.1f simulated hours in %.0f s of wall time,"
              + " %.1f simulated hours a minute; seen %s; covering seeds %s"),
          bySeed.size(),
          hours,
          wallNanos / 1e9,
          hours / (wallNanos / 6e10),
          seen(),
          covering(3));
    }
  }

  private SeedSweep() {}

  static Report run(long[] seeds, Function<Simulation, Coverage> scenario) {
    long began = System.nanoTime();
    AtomicLong virtual = new AtomicLong();
    SortedMap<Long, Coverage> bySeed = new TreeMap<>();
    for (long seed : seeds) {
      SeedRunner.twice(
          seed,
          simulation -> {
            bySeed.put(seed, scenario.apply(simulation));
            virtual.addAndGet(simulation.nowNanos());
          });
    }
    return new Report(virtual.get(), System.nanoTime() - began, bySeed);
  }
}
