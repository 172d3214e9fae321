package dev.trimaran.events.toolkit.simulation;

/**
 * How an instance came to write an event.
 *
 * @param isStale whether the instance had seen an event that the log had lost, and had not verified
 *     its position since. With a guard, only a checkpoint that has passed a lost position is stale
 * @param isLate whether the event is a step or comes from a command, and another instance had taken
 *     the lease. That is possible only for a stale write to a log without a guard
 */
record Write(Instance instance, long timeMs, boolean isStale, boolean isLate) {

  @Override
  public String toString() {
    return "%s at %s ms%s%s"
        .formatted(instance.name, timeMs, isStale ? ", stale" : "", isLate ? ", late" : "");
  }
}
