/**
 * What earlier releases have written is read by this one. The data lies in {@code
 * src/test/resources/released}, in a directory for each release.
 */
@NullMarked
package dev.trimaran.events.toolkit.released;

import org.jspecify.annotations.NullMarked;
