/** The flags, the cutover prompt and the output of {@code trimaran import}. */
@NullMarked
package dev.trimaran.cli.migration;

import org.jspecify.annotations.NullMarked;
