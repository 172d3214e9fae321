/** A member of a Trimaran cluster inside an application. */
@NullMarked
package dev.trimaran.embedded;

import org.jspecify.annotations.NullMarked;
