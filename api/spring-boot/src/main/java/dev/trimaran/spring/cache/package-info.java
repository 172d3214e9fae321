/**
 * Implements Spring's cache abstraction on one embedded Trimaran cache, configured by the {@code
 * trimaran.cache.*} properties. Each Spring cache uses its own numbered database within the
 * embedded cache, so it can be cleared independently. All Spring caches share one memory limit.
 *
 * <p>If the application has a cluster, the {@code Cluster*} classes use the distributed cache
 * instead. The two implementations need different optional libraries, so neither may load the
 * classes of the other.
 */
@NullMarked
package dev.trimaran.spring.cache;

import org.jspecify.annotations.NullMarked;
