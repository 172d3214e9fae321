/**
 * The graded steps of the optional exercises 13 to 16. The examples call the learner's class
 * directly. The stories and seeds run it in {@code NodeCluster}, which consists of production nodes
 * on simulated disks and links.
 */
@NullMarked
package dev.trimaran.learn.optional;

import org.jspecify.annotations.NullMarked;
