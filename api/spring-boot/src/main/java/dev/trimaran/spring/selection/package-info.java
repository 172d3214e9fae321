/**
 * Decides from the properties which parts of a cluster the application uses. It loads no optional
 * library.
 */
@NullMarked
package dev.trimaran.spring.selection;

import org.jspecify.annotations.NullMarked;
