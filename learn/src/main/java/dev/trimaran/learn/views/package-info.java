/**
 * The interfaces for weeks 11 and 12, in which you build read models from the events of a seat
 * reservation system.
 */
@NullMarked
package dev.trimaran.learn.views;

import org.jspecify.annotations.NullMarked;
