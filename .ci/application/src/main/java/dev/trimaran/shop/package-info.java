/** The application that {@code docs/spring.md} shows in full. */
@NullMarked
package dev.trimaran.shop;

import org.jspecify.annotations.NullMarked;
