package dev.trimaran.events.toolkit.projection;

/**
 * Permission to write to one generation of a read model. It is valid until another process takes
 * over with a higher epoch.
 *
 * @param generation the generation of the tables, starting at 1, or 0 if no tables exist yet
 * @param version the version of the definition that built the tables
 */
record Ownership(String projection, int generation, int version, long epoch) {

  Ownership of(int other) {
    return new Ownership(projection, other, version, epoch);
  }
}
