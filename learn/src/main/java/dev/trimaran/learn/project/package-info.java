/** A learner's directory: a Maven project, its compilation, and the progress in it. */
@NullMarked
package dev.trimaran.learn.project;

import org.jspecify.annotations.NullMarked;
