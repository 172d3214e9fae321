package dev.trimaran.events.core.group;

/**
 * The durable state that a consumer group starts from.
 *
 * @param firstParked the revision of the first remaining message in the group's dead-letter stream
 * @param endParked the revision that the next message added to the dead-letter stream will receive
 */
public record GroupStart(GroupCheckpoint checkpoint, long firstParked, long endParked) {}
