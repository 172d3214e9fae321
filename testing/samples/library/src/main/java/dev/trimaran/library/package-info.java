/** Programs of one file, each with one library of Trimaran. */
@NullMarked
package dev.trimaran.library;

import org.jspecify.annotations.NullMarked;
