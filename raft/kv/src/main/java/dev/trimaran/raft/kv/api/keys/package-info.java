/** The {@code KV} service: range reads, puts, deletes and transactions. */
@NullMarked
package dev.trimaran.raft.kv.api.keys;

import org.jspecify.annotations.NullMarked;
