/**
 * Implements Spring's cache abstraction, configured by the {@code trimaran.cache.*} properties. A
 * hit differs from the method's result only in its identity; a result for which that is impossible
 * is returned without being cached.
 *
 * <p>{@link dev.trimaran.spring.cache.CacheAdapter} serves two cache managers. The local manager
 * gives each Spring cache a numbered database of one embedded cache. If the application has a
 * cluster, the {@code Cluster*} classes use the distributed cache instead. The managers need
 * different optional libraries, so neither may load the classes of the other.
 */
@NullMarked
package dev.trimaran.spring.cache;

import org.jspecify.annotations.NullMarked;
