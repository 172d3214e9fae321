/**
 * Checks that the toolkit's work follows what is open or new, not the length of the history. Each
 * test runs an operation after N and after 10 N events, on every kind of log, and prints the
 * counts.
 */
@NullMarked
package dev.trimaran.events.embedded.growth;

import org.jspecify.annotations.NullMarked;
