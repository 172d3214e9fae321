/** The distributed cache in front of a database. */
@NullMarked
package dev.trimaran.examples.cache;

import org.jspecify.annotations.NullMarked;
