/**
 * The steps that all services share: checking the caller's permissions and the leader, proposing a
 * command, and building the header of the reply.
 */
@NullMarked
package dev.trimaran.raft.kv.api.call;

import org.jspecify.annotations.NullMarked;
