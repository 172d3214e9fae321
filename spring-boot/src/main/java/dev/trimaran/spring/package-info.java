/**
 * Spring Boot auto-configuration for Trimaran. Beans are created from these properties:
 *
 * <pre>
 *   trimaran.events.* -> events  EventLog, EventStore, Projector, runners, health, metrics
 *   trimaran.cache.*  -> cache   the CacheManager behind {@code @Cacheable}, metrics
 * </pre>
 *
 * <p>Each bean is created only if its library is on the class path and the application does not
 * define its own bean of that type.
 */
@NullMarked
package dev.trimaran.spring;

import org.jspecify.annotations.NullMarked;
