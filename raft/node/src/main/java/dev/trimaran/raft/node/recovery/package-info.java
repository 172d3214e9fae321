/**
 * Turns one survivor into the only voter of its group, after a majority has been lost for good.
 * Raft cannot make this change, because every change needs a majority, so it is made offline and
 * may lose committed entries. See {@code docs/operations/recovery.md}.
 *
 * <pre>
 *   member file:  MEMBER, configuration {self}, fence (term T, former members)     written first
 *
 *   log:  | the whole old log | the caller's commands | configuration {self} |     written second
 *          terms up to t        term T = t + 1,000,000
 * </pre>
 *
 * <p>The node then starts as usual, elects itself and commits everything in its log.
 */
@NullMarked
package dev.trimaran.raft.node.recovery;

import org.jspecify.annotations.NullMarked;
