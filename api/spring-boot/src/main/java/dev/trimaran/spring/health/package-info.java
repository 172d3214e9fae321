/**
 * Adapts the starter's health checks to Spring Boot 3.5 and 4, whose health types are unrelated.
 */
@NullMarked
package dev.trimaran.spring.health;

import org.jspecify.annotations.NullMarked;
