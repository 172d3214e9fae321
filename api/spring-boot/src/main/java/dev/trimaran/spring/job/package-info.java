/** Runs {@code @Scheduled} methods as jobs that start once for each period in the cluster. */
@NullMarked
package dev.trimaran.spring.job;

import org.jspecify.annotations.NullMarked;
