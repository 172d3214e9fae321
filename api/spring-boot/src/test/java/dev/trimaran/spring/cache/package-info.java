/** Spring's caches in the embedded cache. */
@NullMarked
package dev.trimaran.spring.cache;

import org.jspecify.annotations.NullMarked;
