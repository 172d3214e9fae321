/** What week 9 works with: an event store on a journal. */
@NullMarked
package dev.trimaran.learn.store;

import org.jspecify.annotations.NullMarked;
