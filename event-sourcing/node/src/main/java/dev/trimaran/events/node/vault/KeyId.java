package dev.trimaran.events.node.vault;

/** The id of an encryption key: 128 random bits. Each encrypted event stores the id of its key. */
record KeyId(long max, long min) {}
