package dev.trimaran.cache.core.commands.topkeys;

import dev.trimaran.cache.core.model.ValueType;

/**
 * A key with a large value.
 *
 * @param elements the number of elements in a collection, or 0 for a string
 */
public record BigKey(int database, byte[] key, ValueType type, long bytes, long elements) {}
