/** Runs compiled tests without Maven, so that CI's steps can share one build. */
@NullMarked
package dev.trimaran.testsupport.runner;

import org.jspecify.annotations.NullMarked;
