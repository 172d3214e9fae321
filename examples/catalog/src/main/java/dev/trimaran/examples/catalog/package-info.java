/** The distributed cache in front of a database. */
@NullMarked
package dev.trimaran.examples.catalog;

import org.jspecify.annotations.NullMarked;
