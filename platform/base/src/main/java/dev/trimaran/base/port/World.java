package dev.trimaran.base.port;

/**
 * The environment of one node: its clock, randomness, disk, network and event loops, either real or
 * simulated.
 */
public record World(Clock clock, Randomness randomness, Disk disk, Network network, Loops loops) {}
