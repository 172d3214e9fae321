/**
 * The types that all packages of the event store share: events, the revisions that writers expect
 * streams to have, commands, and command results.
 */
@NullMarked
package dev.trimaran.events.core.model;

import org.jspecify.annotations.NullMarked;
