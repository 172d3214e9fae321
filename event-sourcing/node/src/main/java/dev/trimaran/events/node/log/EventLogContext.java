package dev.trimaran.events.node.log;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.QueryReader;
import dev.trimaran.events.node.model.ReadBarrier;
import dev.trimaran.events.node.write.Truncation;

/**
 * The dependencies of {@link EventLogService}.
 *
 * @param clock the source of event timestamps
 * @param randomness the source of the number that identifies this start of the node to clients
 */
public record EventLogContext(
    EventReader reader,
    QueryReader queries,
    EventWriter writer,
    Truncation truncation,
    ReadBarrier barrier,
    Clock clock,
    Randomness randomness,
    CallMemory memory) {}
