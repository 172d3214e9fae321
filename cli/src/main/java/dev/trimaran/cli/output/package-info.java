/** Writes results and errors as text, JSON or YAML. */
@NullMarked
package dev.trimaran.cli.output;

import org.jspecify.annotations.NullMarked;
