package dev.trimaran.events.node.group;

/**
 * The monitoring metrics of a consumer group. Progress is measured in stream revisions, or in log
 * positions if the group reads {@code $all}.
 *
 * @param inFlight the number of messages that are delivered but not acknowledged
 * @param delivered the number of deliveries, including retries, since this node started the group
 * @param checkpoint the revision or position of the last checkpoint, or -1 if there is none
 * @param last the last revision or position in the stream that the group reads, or -1 if that
 *     stream is empty
 */
public record GroupMetrics(
    GroupKey key,
    int consumers,
    int inFlight,
    long parked,
    long delivered,
    long checkpoint,
    long last) {}
