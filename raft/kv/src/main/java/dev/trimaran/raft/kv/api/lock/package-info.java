/**
 * The {@code Lock} and {@code Election} services. They have no log commands of their own, because
 * {@code WaitQueue} builds them on keys and leases.
 */
@NullMarked
package dev.trimaran.raft.kv.api.lock;

import org.jspecify.annotations.NullMarked;
