/** The {@code Watch} service, which streams the changes of keys to clients. */
@NullMarked
package dev.trimaran.raft.kv.api.watch;

import org.jspecify.annotations.NullMarked;
