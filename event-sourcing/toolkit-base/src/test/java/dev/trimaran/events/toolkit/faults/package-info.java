/**
 * Fault tests of the PostgreSQL log and of event handlers, with real processes.
 *
 * <pre>
 * Application --+                          each has writers, a subscriber and a handler
 * Application --+-- CommitProxy -- PostgreSQL
 *      |                               |
 *   Journal ------- Checker ------ the final log
 * </pre>
 */
@NullMarked
package dev.trimaran.events.toolkit.faults;

import org.jspecify.annotations.NullMarked;
