/** Converts Spring Boot's SSL bundles to the clients' TLS settings. */
@NullMarked
package dev.trimaran.spring.ssl;

import org.jspecify.annotations.NullMarked;
