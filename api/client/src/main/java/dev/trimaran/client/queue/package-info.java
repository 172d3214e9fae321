/** Queues inside the client, which keep a crowd of threads away from the cluster. */
@NullMarked
package dev.trimaran.client.queue;

import org.jspecify.annotations.NullMarked;
