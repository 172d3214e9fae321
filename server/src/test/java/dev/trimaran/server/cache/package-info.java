/** Tests of a cache cluster on real server processes. */
@NullMarked
package dev.trimaran.server.cache;

import org.jspecify.annotations.NullMarked;
