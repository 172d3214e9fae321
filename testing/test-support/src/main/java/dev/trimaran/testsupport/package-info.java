/** Waiting, seeds, sizes and child JVMs for the tests of all modules. */
@NullMarked
package dev.trimaran.testsupport;

import org.jspecify.annotations.NullMarked;
