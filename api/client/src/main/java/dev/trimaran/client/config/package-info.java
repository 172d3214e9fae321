/** Immutable values that say where a cluster is and how to log in to it. */
@NullMarked
package dev.trimaran.client.config;

import org.jspecify.annotations.NullMarked;
