/**
 * Keyspace notifications, which publish key changes to pub/sub channels and to an in-process
 * listener.
 */
@NullMarked
package dev.trimaran.cache.core.notification;

import org.jspecify.annotations.NullMarked;
