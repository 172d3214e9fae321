package dev.trimaran.events.toolkit.projection;

/**
 * Permission to write to one generation of a read model. A <em>generation</em> is one set of the
 * read model's tables; each rebuild creates a new set. The <em>epoch</em> is a fencing token: the
 * permission is valid until another process takes over and increments the epoch.
 *
 * @param generation the number of the generation, starting at 1, or 0 if no tables exist yet
 * @param version the version of the projection definition that built the tables
 */
record Ownership(String projection, int generation, int version, long epoch) {

  Ownership withGeneration(int newGeneration) {
    return new Ownership(projection, newGeneration, version, epoch);
  }
}
