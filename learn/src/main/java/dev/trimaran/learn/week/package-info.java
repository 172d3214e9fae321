/**
 * The twelve weeks: their steps, and the small worlds in which those of weeks 5 to 12 run. The
 * steps are no secret. They say what must hold, not how to get there.
 */
@NullMarked
package dev.trimaran.learn.week;

import org.jspecify.annotations.NullMarked;
