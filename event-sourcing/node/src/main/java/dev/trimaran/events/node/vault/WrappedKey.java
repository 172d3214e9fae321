package dev.trimaran.events.node.vault;

/**
 * A person's data encryption key, in encrypted form. The key is encrypted with a master key. Keys
 * are replicated and stored only in this form.
 *
 * @param bytes the result of {@link MasterKeys#wrap}
 */
record WrappedKey(KeyId id, byte[] bytes) {}
