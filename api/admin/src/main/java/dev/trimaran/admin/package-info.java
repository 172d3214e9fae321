/** Backup, restore, import and local clusters. */
@NullMarked
package dev.trimaran.admin;

import org.jspecify.annotations.NullMarked;
