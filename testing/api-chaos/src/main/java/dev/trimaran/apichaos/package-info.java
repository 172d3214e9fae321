/** Fault tests of the Java API. */
@NullMarked
package dev.trimaran.apichaos;

import org.jspecify.annotations.NullMarked;
