/** Tests of the event store's auto-configuration. */
@NullMarked
package dev.trimaran.spring.events;

import org.jspecify.annotations.NullMarked;
