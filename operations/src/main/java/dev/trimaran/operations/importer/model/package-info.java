/** The inputs and the result of an import. */
@NullMarked
package dev.trimaran.operations.importer.model;

import org.jspecify.annotations.NullMarked;
