package dev.trimaran.events.toolkit.process;

import java.time.Instant;
import java.util.UUID;

/**
 * Describes one call of a scheduled job.
 *
 * @param job the job's name
 * @param period the planned time of the run, or the time at which a requested run first began. Use
 *     it instead of the current time, because a run can be late or repeated
 * @param idempotencyKey an ID that is the same whenever this run is repeated, on any instance, and
 *     differs for all other runs. Pass it to the called service, or use it as a command ID
 * @param attempt the number of this attempt, starting at 1. It starts again after a failover or a
 *     requested retry, so it cannot be used to detect duplicates
 */
public record JobCall(String job, Instant period, UUID idempotencyKey, int attempt) {}
