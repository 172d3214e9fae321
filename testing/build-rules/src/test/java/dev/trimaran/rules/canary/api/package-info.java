/** A type as it was released, and as it is: each difference breaks a program. */
@NullMarked
package dev.trimaran.rules.canary.api;

import org.jspecify.annotations.NullMarked;
