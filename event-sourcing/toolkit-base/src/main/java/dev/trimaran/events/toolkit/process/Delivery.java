package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.process.steps.SubjectSource;
import dev.trimaran.events.toolkit.worker.core.Payload;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Input} (an event, an expired deadline or a rejected command) that is being delivered to
 * a process manager instance.
 *
 * @param id the id used to detect a duplicate input
 * @param at the time at which the input occurred; the delays of new deadlines are measured from
 *     this time
 * @param context the correlation and causation ids for the events that the input causes
 * @param metadata the application's metadata. A pending deadline omits it to save memory, and
 *     {@link ProcessInstance#resolve} adds it
 * @param source the input's event if it has a data subject
 */
record Delivery<E>(
    UUID id,
    Input<E> input,
    Instant at,
    EventContext context,
    Metadata metadata,
    @Nullable SubjectSource source)
    implements Payload.ProcessInput {

  Delivery(UUID id, Input<E> input, Instant at, EventContext context) {
    this(id, input, at, context, Metadata.NONE, null);
  }
}
