/**
 * Checks that decide whether a command may take effect: size limits, expected revisions, and
 * detection of retried appends.
 */
@NullMarked
package dev.trimaran.events.core.append;

import org.jspecify.annotations.NullMarked;
