/** The types in which the memory recipes are written. */
@NullMarked
package dev.trimaran.server.memory.model;

import org.jspecify.annotations.NullMarked;
