/**
 * Access control lists (ACL): users, their passwords, and the commands, keys and channels that each
 * user may access.
 */
@NullMarked
package dev.trimaran.cache.core.commands.acl;

import org.jspecify.annotations.NullMarked;
