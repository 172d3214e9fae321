/**
 * Decides which period of a scheduled job runs next, and stores that decision. This package is not
 * public API. {@link dev.trimaran.events.toolkit.process.schedule.JobState} has the rules.
 */
@NullMarked
package dev.trimaran.events.toolkit.process.schedule;

import org.jspecify.annotations.NullMarked;
