/**
 * The types that all packages of the event store share: events, expected revisions, commands, and
 * command results.
 */
@NullMarked
package dev.trimaran.events.core.model;

import org.jspecify.annotations.NullMarked;
