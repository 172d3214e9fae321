/** Tests that use the test cluster with third-party clients, as an application would. */
@NullMarked
package dev.trimaran.usage;

import org.jspecify.annotations.NullMarked;
