/** The problems that projections, process managers and event handlers report in the same way. */
@NullMarked
package dev.trimaran.events.toolkit.status;

import org.jspecify.annotations.NullMarked;
