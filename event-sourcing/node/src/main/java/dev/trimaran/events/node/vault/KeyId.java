package dev.trimaran.events.node.vault;

/**
 * The id of an encryption key: 128 random bits. Each encrypted event stores the id of its key.
 *
 * @param max the most significant 64 bits
 * @param min the least significant 64 bits
 */
record KeyId(long max, long min) {}
