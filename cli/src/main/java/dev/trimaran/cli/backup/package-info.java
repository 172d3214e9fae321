/**
 * {@code trimaran backup}, which backs up all three systems through their client ports.
 *
 * <p>The systems have no common moment, so they are copied in an order that keeps references valid:
 *
 * <pre>
 *   cache  -&gt;  key-value store  -&gt;  event log  -&gt;  manifest  -&gt;  encryption keys
 * </pre>
 *
 * <p>Cached values and stored checkpoints can refer to events, and events refer to encryption keys.
 * Each part is therefore at least as new as the parts that refer to it.
 */
@NullMarked
package dev.trimaran.cli.backup;

import org.jspecify.annotations.NullMarked;
