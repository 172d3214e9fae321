/**
 * The oracle for the table on disk. {@code ModelState} and its tables are those of release 0.6.0,
 * without their checkpoints. Do not change their rules: they define what old logs mean.
 */
@NullMarked
package dev.trimaran.events.node.oracle;

import org.jspecify.annotations.NullMarked;
