/** The inputs and the result of an import. */
@NullMarked
package dev.trimaran.admin.migration.model;

import org.jspecify.annotations.NullMarked;
