/**
 * Maps and counters as recipes over the key-value store. The key layout is in the module's
 * FORMATS.md.
 */
@NullMarked
package dev.trimaran.client.map;

import org.jspecify.annotations.NullMarked;
