/**
 * Process managers: long-running workflows that react to events by sending commands to other
 * streams and by setting deadlines (named timers). In this package, "process" means one instance of
 * a process manager, such as the workflow for one order.
 *
 * <p>A process receives three kinds of {@linkplain dev.trimaran.events.toolkit.process.Input
 * input}: an event, an expired deadline, or the rejection of a command that the process sent. A
 * {@link dev.trimaran.events.toolkit.decider.Decider} responds to each input by choosing
 * {@linkplain dev.trimaran.events.toolkit.process.Action actions}.
 *
 * <p>A {@link dev.trimaran.events.toolkit.process.ProcessWorker} reads the event log and delivers
 * the inputs. For each input, the worker first records the chosen actions as one event, called a
 * <em>step</em>, in the process's own stream. The worker then executes the actions:
 *
 * <pre>
 *   event -------------+                                 +--> send commands
 *   expired deadline --+--> decide --> record the step --+
 *   rejected command --+                                 +--> set or cancel deadlines
 * </pre>
 *
 * <p>After a crash, the worker repeats any unfinished work. Repeating is safe because each step and
 * each command has an id that is derived from the input, so duplicates are detected.
 *
 * <p>An {@linkplain dev.trimaran.events.toolkit.process.HandlerBuilder event handler} runs under
 * the same kind of lease. It has no state and records no steps: it calls code with a side effect,
 * at least once for each event.
 *
 * <p>A {@linkplain dev.trimaran.events.toolkit.process.JobBuilder scheduled job} also runs under
 * such a lease. Its only deadline is its next planned time.
 *
 * <p>{@link dev.trimaran.events.toolkit.process.WorkerAdmin} inspects, retries and resets the
 * workers of every kind.
 *
 * <p>To read the implementation, start with {@code ProcessRunner}, which delivers one input, or
 * with {@code HandlerAdapter}, which makes one call. {@code LogSession} is the part that both
 * share. The subpackages hold what the workers store: {@code steps}, the lease and its {@code
 * checkpoint}, and snapshots of {@code deadlines}.
 *
 * <p>See {@code docs/internals/toolkit.md} for details.
 */
@NullMarked
package dev.trimaran.events.toolkit.process;

import org.jspecify.annotations.NullMarked;
