/** An event-sourced shop on PostgreSQL, with Flyway, JPA and Actuator. */
@NullMarked
package dev.trimaran.examples.shop;

import org.jspecify.annotations.NullMarked;
