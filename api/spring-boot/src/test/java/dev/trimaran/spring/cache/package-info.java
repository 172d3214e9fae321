/** Tests of the implementations of Spring's cache abstraction. */
@NullMarked
package dev.trimaran.spring.cache;

import org.jspecify.annotations.NullMarked;
