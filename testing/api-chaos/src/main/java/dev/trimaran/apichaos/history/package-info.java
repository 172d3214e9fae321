/** The applications' operations, the key-value store's changes, and the files that record them. */
@NullMarked
package dev.trimaran.apichaos.history;

import org.jspecify.annotations.NullMarked;
