/**
 * The command framework: command specifications, the command table, and the {@code Call} object
 * that gives a running command its arguments, keyspace and reply.
 */
@NullMarked
package dev.trimaran.cache.core.commands.spec;

import org.jspecify.annotations.NullMarked;
