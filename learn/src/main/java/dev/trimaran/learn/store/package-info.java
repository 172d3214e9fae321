/** The interfaces for week 9: an event store on top of a journal. */
@NullMarked
package dev.trimaran.learn.store;

import org.jspecify.annotations.NullMarked;
