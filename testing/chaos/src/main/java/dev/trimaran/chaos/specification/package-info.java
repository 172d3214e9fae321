/** Sequential specifications of a single key, for the linearizability checker. */
@NullMarked
package dev.trimaran.chaos.specification;

import org.jspecify.annotations.NullMarked;
