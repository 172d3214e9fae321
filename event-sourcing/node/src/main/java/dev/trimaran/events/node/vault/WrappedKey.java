package dev.trimaran.events.node.vault;

/**
 * The encryption key of a data subject (a person), itself encrypted with a master key. Keys are
 * replicated and stored only in this form.
 *
 * @param bytes the result of {@link MasterKeys#wrap}
 */
record WrappedKey(KeyId id, byte[] bytes) {}
