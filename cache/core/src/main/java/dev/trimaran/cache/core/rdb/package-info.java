/**
 * Redis's serialization format for values (RDB version 10), as returned by {@code DUMP} and
 * accepted by {@code RESTORE}. Values are written in the plain encodings, which every Redis version
 * reads. The compact encodings can also be read, so that a value dumped by Redis can be restored
 * here.
 */
@NullMarked
package dev.trimaran.cache.core.rdb;

import org.jspecify.annotations.NullMarked;
