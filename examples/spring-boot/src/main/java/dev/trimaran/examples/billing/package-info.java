/** A Spring Boot application whose instances share a leader, a lock, a map, a cache and a job. */
@NullMarked
package dev.trimaran.examples.billing;

import org.jspecify.annotations.NullMarked;
