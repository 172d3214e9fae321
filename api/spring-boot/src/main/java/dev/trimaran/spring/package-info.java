/**
 * Spring Boot auto-configuration for Trimaran. Three groups of properties control which beans are
 * created:
 *
 * <ul>
 *   <li>{@code trimaran.cluster.*} configures the {@code Trimaran} client or an embedded member,
 *       with jobs, a lock registry, a health indicator and metrics.
 *   <li>{@code trimaran.events.*} configures the event store: {@code EventLog}, {@code EventStore},
 *       {@code Projector}, the beans that run projections and process managers, a health indicator,
 *       and metrics.
 *   <li>{@code trimaran.cache.*} configures the {@code CacheManager} that {@code @Cacheable} uses,
 *       and its metrics.
 * </ul>
 *
 * <p>Each bean is created only if the library that it needs is on the class path and the
 * application does not define its own bean of that type.
 */
@NullMarked
package dev.trimaran.spring;

import org.jspecify.annotations.NullMarked;
