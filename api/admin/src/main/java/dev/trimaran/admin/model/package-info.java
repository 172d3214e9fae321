/** The types that backups, imports and local clusters share. */
@NullMarked
package dev.trimaran.admin.model;

import org.jspecify.annotations.NullMarked;
