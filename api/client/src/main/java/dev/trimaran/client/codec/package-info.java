/** The default encoding of keys and values, as text or JSON. */
@NullMarked
package dev.trimaran.client.codec;

import org.jspecify.annotations.NullMarked;
