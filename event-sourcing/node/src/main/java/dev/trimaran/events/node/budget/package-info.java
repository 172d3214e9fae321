/**
 * The memory of the event store's calls, which is taken from the node's account.
 *
 * <pre>{@code
 * read:    page ---> link target ---> send buffer ---> the client reads
 * append:  received events ---> encoded command ---> Raft commits
 * }</pre>
 *
 * <p>Each stage has a {@link dev.trimaran.events.node.budget.Budget}. A call that holds memory
 * waits only for a later stage, and no stage may take a whole pool, so calls do not deadlock. A
 * client that stops reading or sending loses its call once others need its memory.
 */
@NullMarked
package dev.trimaran.events.node.budget;

import org.jspecify.annotations.NullMarked;
