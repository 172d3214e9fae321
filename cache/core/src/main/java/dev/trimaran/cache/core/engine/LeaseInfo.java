package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.lease.LeaseCounts;
import dev.trimaran.cache.core.commands.lease.Leases;
import dev.trimaran.cache.core.commands.server.Counters;

/**
 * Registers the {@code INFO} fields that count leases. A lease gives one client the right to load
 * the value of a missing key.
 */
final class LeaseInfo {

  private LeaseInfo() {}

  static void register(Counters counters, Leases leases) {
    LeaseCounts counts = leases.counts();
    counters.addInfoField("leases", leases::size);
    counters.addInfoField("leases_granted", counts::granted);
    counters.addInfoField("leases_filled", counts::filled);
    counters.addInfoField("leases_released", counts::released);
    counters.addInfoField("leases_overtaken", counts::invalidated);
    counters.addInfoField("leases_expired", counts::expired);
    counters.addInfoField("leases_refused", counts::rejected);
    counters.onReset(counts::reset);
  }
}
