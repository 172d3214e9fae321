package dev.trimaran.events.node.machine;

import dev.trimaran.events.core.state.EventState;
import dev.trimaran.events.node.table.TableContext;
import java.util.function.Supplier;

/**
 * The dependencies that a node's state machine and its replays share.
 *
 * @param emptyState creates an empty state. The state must use the same key for hashing names every
 *     time the node starts on the same directory
 */
public record MachineContext(Supplier<EventState> emptyState, TableContext table) {}
