package dev.trimaran.events.testkit.contract;

/**
 * The contract tests that every event log must pass. The tests can run sequentially against the
 * same log, because each test uses its own stream names and tags. Nothing else may write to the log
 * while they run.
 *
 * <pre>{@code
 * class MyEventLogTest extends EventLogContract {
 *   private final EventLog log = ...;
 *
 *   @Override
 *   public EventLog log() {
 *     return log;
 *   }
 * }
 * }</pre>
 */
public abstract class EventLogContract
    implements AppendContract,
        RepetitionContract,
        ConditionContract,
        ReadContract,
        AwaitContract,
        DeletionContract {}
