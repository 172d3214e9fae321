package dev.trimaran.cache.core.commands.lease;

/**
 * Counters for leases since startup or the last {@code CONFIG RESETSTAT}. A lease gives one client
 * the exclusive right to load the value of a key.
 */
public final class LeaseCounts {

  long granted;
  long filled;
  long released;
  long invalidated;
  long expired;
  long rejected;

  LeaseCounts() {}

  /** Returns the number of leases granted. */
  public long granted() {
    return granted;
  }

  /** Returns the number of leases that were used to store a value. */
  public long filled() {
    return filled;
  }

  /** Returns the number of leases released without a value. */
  public long released() {
    return released;
  }

  /** Returns the number of leases invalidated because their key was changed or deleted. */
  public long invalidated() {
    return invalidated;
  }

  /** Returns the number of leases that expired. */
  public long expired() {
    return expired;
  }

  /** Returns the number of values rejected because their lease was no longer valid. */
  public long rejected() {
    return rejected;
  }

  /** Sets all counters to 0. */
  public void reset() {
    granted = 0;
    filled = 0;
    released = 0;
    invalidated = 0;
    expired = 0;
    rejected = 0;
  }
}
