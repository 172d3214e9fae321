/**
 * Keeps the store within its quota: the alarm for a full store, and the compactions that free
 * space.
 */
@NullMarked
package dev.trimaran.raft.kv.api.quota;

import org.jspecify.annotations.NullMarked;
