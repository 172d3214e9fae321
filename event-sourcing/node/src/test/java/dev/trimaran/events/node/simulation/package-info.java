/** Simulates event store clusters, and compares the responses to clients with the stored events. */
@NullMarked
package dev.trimaran.events.node.simulation;

import org.jspecify.annotations.NullMarked;
