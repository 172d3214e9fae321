package dev.trimaran.learn.ring;

/**
 * A member of the ring.
 *
 * @param zone the member's rack or data center; members in the same zone may fail together
 * @param virtualNodes the number of positions that the member has on the ring, numbered from 0
 */
public record Member(String name, String zone, int virtualNodes) {}
