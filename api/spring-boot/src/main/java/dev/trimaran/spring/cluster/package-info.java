/**
 * Creates the {@code Trimaran} bean from the {@code trimaran.cluster.*} properties, and its
 * adapters for Spring.
 */
@NullMarked
package dev.trimaran.spring.cluster;

import org.jspecify.annotations.NullMarked;
