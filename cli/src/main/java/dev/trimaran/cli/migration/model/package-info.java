/** The inputs and the result of an import. */
@NullMarked
package dev.trimaran.cli.migration.model;

import org.jspecify.annotations.NullMarked;
