package dev.trimaran.events.node.vault;

/**
 * The id of an encryption key: 128 random bits. Each encrypted event stores the id of its key.
 *
 * @param high the most significant 64 bits
 * @param low the least significant 64 bits
 */
record KeyId(long high, long low) {}
