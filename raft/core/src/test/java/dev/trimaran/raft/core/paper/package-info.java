/** One test for each testable statement of the Raft paper. */
@NullMarked
package dev.trimaran.raft.core.paper;

import org.jspecify.annotations.NullMarked;
