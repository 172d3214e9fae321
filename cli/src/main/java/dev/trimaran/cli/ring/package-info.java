/** The verbs that show and change the ring of a cache's cluster, over the command {@code RING}. */
@NullMarked
package dev.trimaran.cli.ring;

import org.jspecify.annotations.NullMarked;
