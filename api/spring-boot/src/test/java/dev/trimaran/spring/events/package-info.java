/** The event store as beans. */
@NullMarked
package dev.trimaran.spring.events;

import org.jspecify.annotations.NullMarked;
