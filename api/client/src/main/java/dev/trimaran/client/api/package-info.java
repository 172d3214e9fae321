/**
 * The objects that a Trimaran client returns: locks, elections, jobs, maps, counters and caches.
 */
@NullMarked
package dev.trimaran.client.api;

import org.jspecify.annotations.NullMarked;
