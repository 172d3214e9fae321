/**
 * Detects that a position belongs to another history of the log, as after a failover or a restore.
 * This package is not public API.
 */
@NullMarked
package dev.trimaran.events.toolkit.worker.history;

import org.jspecify.annotations.NullMarked;
