/** Correlation ids, causation ids and trace context, which are stored in the metadata of events. */
@NullMarked
package dev.trimaran.events.toolkit.context;

import org.jspecify.annotations.NullMarked;
