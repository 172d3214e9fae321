@NullMarked
package dev.trimaran.events.client.failover;

import org.jspecify.annotations.NullMarked;
