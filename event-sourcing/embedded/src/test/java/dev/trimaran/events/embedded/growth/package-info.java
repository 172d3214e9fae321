/**
 * Checks that the toolkit's cost depends on pending and new work, not on the length of the history.
 * Each test runs an operation after N and after 10 N events, on every kind of log, and prints the
 * counts.
 */
@NullMarked
package dev.trimaran.events.embedded.growth;

import org.jspecify.annotations.NullMarked;
