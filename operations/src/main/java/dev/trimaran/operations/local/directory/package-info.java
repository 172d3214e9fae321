/** Writes a local cluster's directory: its layout, locks, marker files and saved server flags. */
@NullMarked
package dev.trimaran.operations.local.directory;

import org.jspecify.annotations.NullMarked;
