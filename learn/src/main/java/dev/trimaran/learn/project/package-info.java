/** A learner's project directory: its Maven files, its compilation and the learner's progress. */
@NullMarked
package dev.trimaran.learn.project;

import org.jspecify.annotations.NullMarked;
