/**
 * Erasure of personal data by crypto-shredding. A <em>data subject</em> is the person whom the data
 * is about. If an event's metadata names a data subject in {@code $subject}, the event's data is
 * encrypted with that subject's own encryption key. The subjects' keys are stored in a small,
 * separate Raft group that compacts its log. Each key is stored wrapped (encrypted) with a master
 * key, which is never written to any log.
 *
 * <pre>
 *   client -> EncryptingWriter -> event log (ciphertext) -> DecryptingReader -> client
 *                 \                                            /
 *                  +------------- Vault (group 3) ------------+
 * </pre>
 *
 * A subject is erased by deleting the subject's key. After that, the subject's data cannot be
 * decrypted anywhere: not in a log, on a follower or in a backup.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.vault;

import org.jspecify.annotations.NullMarked;
