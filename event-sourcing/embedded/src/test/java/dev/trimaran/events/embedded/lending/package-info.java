/**
 * Runs an application with all three kinds of worker in real processes, for {@code
 * .ci/check-workers}.
 */
@NullMarked
package dev.trimaran.events.embedded.lending;

import org.jspecify.annotations.NullMarked;
