/**
 * Tests that this build reads the data of earlier releases. The data is in {@code
 * src/test/resources/released}, in a directory for each release.
 */
@NullMarked
package dev.trimaran.events.toolkit.released;

import org.jspecify.annotations.NullMarked;
