/**
 * Process managers: long-running workflows that react to events by sending commands to other
 * streams and by setting deadlines. In this package, "process" means one instance of a process
 * manager, such as the workflow for one order.
 *
 * <p>A process is defined by a {@link dev.trimaran.events.toolkit.decider.Decider} that receives
 * {@linkplain dev.trimaran.events.toolkit.process.Input inputs} in place of commands and returns
 * {@linkplain dev.trimaran.events.toolkit.process.Action actions} in place of events. A {@link
 * dev.trimaran.events.toolkit.process.ProcessWorker} follows the log. For each input, the worker
 * first records the chosen actions as one event, called a <em>step</em>, in the process's own
 * stream. The worker then executes the actions:
 *
 * <pre>
 *   event ----> decide ----> step in the log ----> commands, with ids derived from the input
 *   deadline -----^                           \--> deadlines
 *   rejection ----^-------------------------------/
 * </pre>
 *
 * <p>After a crash, the worker repeats any unfinished work. Repeating is safe because steps are
 * deduplicated by the id of their input, and commands are deduplicated by their own ids.
 *
 * <p>See {@code docs/internals/toolkit.md} for details.
 */
@NullMarked
package dev.trimaran.events.toolkit.process;

import org.jspecify.annotations.NullMarked;
