/** The one exception type of the client and of the administration library. */
@NullMarked
package dev.trimaran.client.failure;

import org.jspecify.annotations.NullMarked;
