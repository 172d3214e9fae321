/**
 * The tag audit, which lets a decision over a tag find the events that were stored before the
 * application began to add that tag. This package is not public API.
 *
 * <p>Start with {@code TagAudit}, which compares the stored tags with the current ones, and records
 * each missing tag in the {@code TagIndex}. {@code RetaggedLog} then adds those events to the
 * decision's reads and to its append condition.
 *
 * <p>See {@code docs/internals/toolkit.md} for details.
 */
@NullMarked
package dev.trimaran.events.toolkit.audit;

import org.jspecify.annotations.NullMarked;
