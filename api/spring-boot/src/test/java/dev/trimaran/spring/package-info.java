/** Tests of Spring Boot applications that use the starter. */
@NullMarked
package dev.trimaran.spring;

import org.jspecify.annotations.NullMarked;
