/**
 * Watches, leases and compaction under faults. A client changes keys, attaches some to leases and
 * compacts the history, while watchers list and follow those keys as a Kubernetes informer does.
 */
@NullMarked
package dev.trimaran.chaos.process.watch;

import org.jspecify.annotations.NullMarked;
