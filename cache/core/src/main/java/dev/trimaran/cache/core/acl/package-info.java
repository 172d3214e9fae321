/**
 * Access control lists (ACL): users, their passwords, and the commands, keys and channels that each
 * user may access.
 */
@NullMarked
package dev.trimaran.cache.core.acl;

import org.jspecify.annotations.NullMarked;
