/**
 * Sends responses at the pace of the client, and accounts for the memory that unread responses
 * hold.
 */
@NullMarked
package dev.trimaran.raft.kv.api.reply;

import org.jspecify.annotations.NullMarked;
