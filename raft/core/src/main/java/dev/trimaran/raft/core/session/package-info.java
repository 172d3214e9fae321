/**
 * Client sessions, which ensure that a command is applied exactly once even if it is proposed
 * several times (dissertation, section 6.3).
 */
@NullMarked
package dev.trimaran.raft.core.session;

import org.jspecify.annotations.NullMarked;
