/**
 * The steps of the twelve weeks, and the small simulations in which weeks 5 to 12 run. Learners are
 * welcome to read the steps, which specify the required behavior but not how to implement it.
 */
@NullMarked
package dev.trimaran.learn.week;

import org.jspecify.annotations.NullMarked;
