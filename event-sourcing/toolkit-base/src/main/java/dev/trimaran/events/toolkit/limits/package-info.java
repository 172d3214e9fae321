/**
 * The limits of a Trimaran cluster, for logs that run without one. Enforcing them lets an
 * application move to a cluster later. The package also has the checks that builders share, and is
 * not part of the public API.
 */
@NullMarked
package dev.trimaran.events.toolkit.limits;

import org.jspecify.annotations.NullMarked;
