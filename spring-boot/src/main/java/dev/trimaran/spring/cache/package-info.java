/**
 * Implements Spring's cache abstraction on one embedded cache, configured by the {@code
 * trimaran.cache.*} properties. Each Spring cache is a separate database, so it can be cleared
 * independently. All caches share one memory limit.
 */
@NullMarked
package dev.trimaran.spring.cache;

import org.jspecify.annotations.NullMarked;
