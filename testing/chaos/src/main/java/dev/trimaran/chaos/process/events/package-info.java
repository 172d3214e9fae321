/**
 * Tests the event store under faults. Writers record which appends were acknowledged, and
 * subscribers reconnect to another node when their node fails. Afterwards, the results of all
 * clients are checked against the events on every node.
 */
@NullMarked
package dev.trimaran.chaos.process.events;

import org.jspecify.annotations.NullMarked;
