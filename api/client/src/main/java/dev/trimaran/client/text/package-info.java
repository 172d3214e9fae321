/** The names of locks, maps, jobs and caches. */
@NullMarked
package dev.trimaran.client.text;

import org.jspecify.annotations.NullMarked;
