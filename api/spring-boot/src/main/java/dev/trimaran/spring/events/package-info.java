/** Auto-configures the event store from the {@code trimaran.events.*} properties. */
@NullMarked
package dev.trimaran.spring.events;

import org.jspecify.annotations.NullMarked;
