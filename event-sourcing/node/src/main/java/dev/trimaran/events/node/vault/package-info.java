/**
 * Erasure of personal data by crypto-shredding: the data is stored encrypted, and is erased by
 * deleting its key.
 *
 * <p>A <em>data subject</em> is the person whom the data is about. If an event's metadata names a
 * data subject in {@code $subject}, the event's data is encrypted with that subject's own key. The
 * keys are kept in the {@code Vault}, a separate, small Raft group that compacts its log. Each key
 * is itself encrypted with a master key, which is never written to any log.
 *
 * <pre>
 *   client -> EncryptingWriter -> event log (ciphertext) -> DecryptingReader -> client
 *                    ^                                             ^
 *                    +------- keys ------- Vault ------- keys -----+
 * </pre>
 *
 * <p>After a subject's key has been deleted, the subject's data cannot be decrypted anywhere: not
 * in a log, on a follower or in a backup.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.vault;

import org.jspecify.annotations.NullMarked;
