package dev.trimaran.events.toolkit.projection;

/**
 * An application process's permission to write to one generation of a read model. A
 * <em>generation</em> is one set of the read model's tables; each rebuild creates a new set.
 *
 * @param generation the number of the generation, starting at 1, or 0 if no tables exist yet
 * @param version the version of the projection definition that built the tables
 * @param epoch a fencing token. A process that takes over the projection increments the stored
 *     epoch, which invalidates this permission
 */
record Ownership(String projection, int generation, int version, long epoch) {

  Ownership withGeneration(int newGeneration) {
    return new Ownership(projection, newGeneration, version, epoch);
  }
}
