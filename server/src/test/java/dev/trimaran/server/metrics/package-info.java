/** Tests of the metrics. */
@NullMarked
package dev.trimaran.server.metrics;

import org.jspecify.annotations.NullMarked;
