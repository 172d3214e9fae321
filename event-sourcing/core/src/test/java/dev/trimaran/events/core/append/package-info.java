/** Tests of the limits on appends. */
@NullMarked
package dev.trimaran.events.core.append;

import org.jspecify.annotations.NullMarked;
