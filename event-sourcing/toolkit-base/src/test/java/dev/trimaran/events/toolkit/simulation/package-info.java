/**
 * Runs the production workers of all three kinds on one thread, in virtual time, with a log in
 * memory and read models in H2. A call that is slow or paused runs the rest of the world from
 * within itself, so a fault can occur between any two requests of a task.
 */
@NullMarked
package dev.trimaran.events.toolkit.simulation;

import org.jspecify.annotations.NullMarked;
