/**
 * Inspects the application's objects, for the rule that a value is read back equal or is not
 * stored.
 *
 * <pre>
 * value ── encode ──► bytes ── decode ──► copy
 *   └─────────────► Comparison ◄───────────┘
 * </pre>
 *
 * Maps, caches, keys, events and typed state machines have different encodings, but use this one
 * comparison. Each passes rules that say which differences its users have chosen to accept. See
 * {@code docs/internals/values.md}.
 */
@NullMarked
package dev.trimaran.base.reflect;

import org.jspecify.annotations.NullMarked;
