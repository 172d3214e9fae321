package dev.trimaran.events.core.group;

/**
 * The durable state that a consumer group starts from.
 *
 * @param firstParked the revision of the first message that still exists in the group's stream of
 *     parked (dead-letter) messages
 * @param endParked the revision that the next parked message will be assigned
 */
public record GroupStart(GroupCheckpoint checkpoint, long firstParked, long endParked) {}
