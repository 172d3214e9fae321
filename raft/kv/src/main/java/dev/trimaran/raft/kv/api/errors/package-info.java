/** etcd's errors, with the exact codes and messages that its clients compare. */
@NullMarked
package dev.trimaran.raft.kv.api.errors;

import org.jspecify.annotations.NullMarked;
