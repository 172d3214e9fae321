/** Uses the libraries on the module path. */
@NullMarked
package dev.trimaran.modular;

import org.jspecify.annotations.NullMarked;
