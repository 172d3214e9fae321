/** Two versions of an API, for testing the detection of breaking changes. */
@NullMarked
package dev.trimaran.rules.canary.api;

import org.jspecify.annotations.NullMarked;
