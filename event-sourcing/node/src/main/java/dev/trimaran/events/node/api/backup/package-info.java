/** Trimaran's own service that streams the log to a backup. */
@NullMarked
package dev.trimaran.events.node.api.backup;

import org.jspecify.annotations.NullMarked;
