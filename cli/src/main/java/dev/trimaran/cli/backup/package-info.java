/** The options and the output of {@code trimaran backup}. */
@NullMarked
package dev.trimaran.cli.backup;

import org.jspecify.annotations.NullMarked;
