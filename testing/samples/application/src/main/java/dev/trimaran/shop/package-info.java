/** The application from which {@code docs/spring.md} shows excerpts. */
@NullMarked
package dev.trimaran.shop;

import org.jspecify.annotations.NullMarked;
