/** The interfaces for week 9, in which you build an event store on top of an append-only file. */
@NullMarked
package dev.trimaran.learn.store;

import org.jspecify.annotations.NullMarked;
