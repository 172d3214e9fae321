package dev.trimaran.cache.core.commands.spec;

/**
 * A key argument of a request.
 *
 * @param index the index of the argument
 * @param use how the request accesses the key
 */
public record KeyArgument(int index, KeyUse use) {}
