/**
 * The low-level event store API: {@link dev.trimaran.events.toolkit.log.EventLog} and its request
 * and result types. At this level events are bytes. The {@code serialization} package converts them
 * to and from records.
 */
@NullMarked
package dev.trimaran.events.toolkit.log;

import org.jspecify.annotations.NullMarked;
