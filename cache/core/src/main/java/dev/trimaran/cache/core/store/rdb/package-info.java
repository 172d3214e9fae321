/**
 * Redis's serialization format for values (RDB version 10), as returned by {@code DUMP} and
 * accepted by {@code RESTORE}. RDB has a plain encoding for each type, and several compact
 * encodings for small collections. Values are written in the plain encodings, which every Redis
 * version reads. The compact encodings can be read too, so that a value dumped by Redis can be
 * restored in this cache.
 */
@NullMarked
package dev.trimaran.cache.core.store.rdb;

import org.jspecify.annotations.NullMarked;
