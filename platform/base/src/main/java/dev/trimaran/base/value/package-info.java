/** The interfaces that the embedded cache and the client of a cluster share. */
@NullMarked
package dev.trimaran.base.value;

import org.jspecify.annotations.NullMarked;
