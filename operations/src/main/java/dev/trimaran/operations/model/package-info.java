/** The types that backups, imports and local clusters share. */
@NullMarked
package dev.trimaran.operations.model;

import org.jspecify.annotations.NullMarked;
