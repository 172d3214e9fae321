/** Event loops that run on platform threads. */
@NullMarked
package dev.trimaran.io.loop;

import org.jspecify.annotations.NullMarked;
