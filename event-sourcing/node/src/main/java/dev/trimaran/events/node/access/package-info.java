/**
 * Authentication and authorization: users and passwords, stream permissions, and the interceptor
 * that checks every call. All of this data is stored in streams: {@code $user-<login>}, each
 * stream's metadata, and {@code $settings}.
 */
@NullMarked
package dev.trimaran.events.node.access;

import org.jspecify.annotations.NullMarked;
