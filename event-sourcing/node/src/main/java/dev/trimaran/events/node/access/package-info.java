/**
 * Authentication and authorization: users and passwords, stream permissions, and the interceptor
 * that checks every call. Users are stored in the {@code $user-<login>} streams. Permissions are
 * stored in each stream's metadata and in {@code $settings}.
 */
@NullMarked
package dev.trimaran.events.node.access;

import org.jspecify.annotations.NullMarked;
