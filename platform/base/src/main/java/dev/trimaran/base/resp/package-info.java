/** The client side of Redis's protocol, for modules without a Redis library. */
@NullMarked
package dev.trimaran.base.resp;

import org.jspecify.annotations.NullMarked;
