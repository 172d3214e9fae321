/** The event log of a client. */
@NullMarked
package dev.trimaran.client.events;

import org.jspecify.annotations.NullMarked;
