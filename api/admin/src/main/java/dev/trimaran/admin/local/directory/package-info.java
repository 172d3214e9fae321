/** Writes a local cluster's directory: its layout, locks, marker files and saved server flags. */
@NullMarked
package dev.trimaran.admin.local.directory;

import org.jspecify.annotations.NullMarked;
