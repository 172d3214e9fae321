/** Third-party Redis clients against the test cluster's Sentinel. */
@NullMarked
package dev.trimaran.usage.sentinel;

import org.jspecify.annotations.NullMarked;
