/** The oracle for the memory that requests use. See {@code docs/internals/memory.md}. */
@NullMarked
package dev.trimaran.server.memory;

import org.jspecify.annotations.NullMarked;
