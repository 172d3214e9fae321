/**
 * Detection of hot keys, which receive the most requests, and big keys, which use the most memory.
 * Neither kind of detection scans the keyspace. To find hot keys, a sample of the requests is
 * counted in a fixed-size table of approximate counters. Big keys are reported by the store as
 * their values grow.
 */
@NullMarked
package dev.trimaran.cache.core.commands.topkeys;

import org.jspecify.annotations.NullMarked;
