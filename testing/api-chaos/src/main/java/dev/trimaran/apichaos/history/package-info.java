/**
 * What the applications did and what the key-value store applied, and the files that record both.
 */
@NullMarked
package dev.trimaran.apichaos.history;

import org.jspecify.annotations.NullMarked;
