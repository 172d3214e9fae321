package dev.trimaran.events.node.group;

/**
 * The monitoring metrics of a consumer group. Progress is measured in revisions, or in positions
 * for a group on {@code $all}.
 *
 * @param inFlight the number of messages that are delivered but not acknowledged
 * @param delivered the number of deliveries, including retries, since this node started the group
 * @param checkpoint the revision or position of the last checkpoint, or -1 if there is none
 * @param last the last revision or position in the group's source, or -1 if the source is empty
 */
public record GroupMetrics(
    GroupKey key,
    int consumers,
    int inFlight,
    long parked,
    long delivered,
    long checkpoint,
    long last) {}
