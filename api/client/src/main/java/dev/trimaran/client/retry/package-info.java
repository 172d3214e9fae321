/** Retrying and polling on the calling thread. */
@NullMarked
package dev.trimaran.client.retry;

import org.jspecify.annotations.NullMarked;
