/**
 * Trimaran in applications of Spring Boot: beans that follow from properties.
 *
 * <pre>
 *   trimaran.events.* -> events  EventLog, EventStore, Projector, runs, health, metrics
 *   trimaran.cache.*  -> cache   the CacheManager behind {@code @Cacheable}, metrics
 * </pre>
 *
 * <p>A bean is made when its library is on the class path and the application has none of its own.
 */
@NullMarked
package dev.trimaran.spring;

import org.jspecify.annotations.NullMarked;
