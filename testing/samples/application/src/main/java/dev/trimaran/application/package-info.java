/** An application of Spring Boot that uses all that the project gives to Java programs. */
@NullMarked
package dev.trimaran.application;

import org.jspecify.annotations.NullMarked;
