/**
 * Erasure of personal data by crypto-shredding. An event whose metadata has a {@code $subject} is
 * encrypted with the encryption key of that data subject. These keys are stored in a small,
 * separate Raft group that compacts its log. They are wrapped (encrypted) with a master key, which
 * is never written to any log.
 *
 * <pre>
 *   client -> EncryptingWriter -> event log (ciphertext) -> DecryptingReader -> client
 *                 \                                            /
 *                  +------------- Vault (group 3) ------------+
 * </pre>
 *
 * A subject is erased by deleting its key. After that, no copy of the subject's data can be
 * decrypted, whether it is in a log, on a follower or in a backup.
 *
 * <p>See {@code docs/internals/events.md}.
 */
@NullMarked
package dev.trimaran.events.node.vault;

import org.jspecify.annotations.NullMarked;
