package dev.trimaran.learn.ring;

/**
 * A node of the ring.
 *
 * @param zone its rack or data centre: the nodes of one zone may fail together
 * @param virtualNodes how many positions it has; they are numbered from 0
 */
public record Member(String name, String zone, int virtualNodes) {}
