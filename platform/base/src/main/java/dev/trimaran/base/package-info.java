/** Basic types shared by all modules: node IDs, always-on assertions and duration helpers. */
@NullMarked
package dev.trimaran.base;

import org.jspecify.annotations.NullMarked;
