/**
 * Detection of hot keys, which receive the most requests, and big keys, which use the most memory.
 * Neither requires scanning the keyspace. Hot keys are counted in a fixed-size sketch over a sample
 * of requests, and big keys are reported by the store as their values grow.
 */
@NullMarked
package dev.trimaran.cache.core.topkeys;

import org.jspecify.annotations.NullMarked;
