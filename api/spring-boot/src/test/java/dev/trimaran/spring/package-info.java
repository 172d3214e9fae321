/** Applications of Spring Boot with the starter. */
@NullMarked
package dev.trimaran.spring;

import org.jspecify.annotations.NullMarked;
