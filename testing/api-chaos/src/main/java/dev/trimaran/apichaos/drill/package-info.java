/**
 * Faults that stop all progress or end the history, and therefore run on a cluster of their own.
 */
@NullMarked
package dev.trimaran.apichaos.drill;

import org.jspecify.annotations.NullMarked;
