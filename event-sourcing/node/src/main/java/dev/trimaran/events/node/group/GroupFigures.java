package dev.trimaran.events.node.group;

/**
 * What monitoring shows of a group. Places are revisions, or positions for a group on {@code $all}.
 *
 * @param inFlight messages that consumers have
 * @param delivered messages since this node began to run the group, repeated ones too
 * @param checkpoint the place of the last checkpoint; -1: none
 * @param last the last place that exists in what the group reads; -1: none
 */
public record GroupFigures(
    GroupKey key,
    int consumers,
    int inFlight,
    long parked,
    long delivered,
    long checkpoint,
    long last) {}
