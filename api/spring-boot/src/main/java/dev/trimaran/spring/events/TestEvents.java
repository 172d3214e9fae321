package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;

/**
 * Lets each test start with an empty event log in PostgreSQL, and lets time pass on any log.
 *
 * <pre>{@code
 * @BeforeEach
 * void reset(@Autowired TestEvents events) {
 *   events.reset();
 * }
 * }</pre>
 *
 * <p>Tests that share a database must not run in parallel.
 */
public final class TestEvents {
  private final BeanFactory beans;

  TestEvents(BeanFactory beans) {
    this.beans = beans;
  }

  /**
   * Deletes all events, empties the read models and restarts the workers, in every application
   * context of this JVM that uses the same log. The application's own tables and a {@code
   * ManualClock} stay as they are.
   *
   * <p>This context's workers become the active ones. Another context's worker takes over only if,
   * by its own clock, work has waited for a whole lease. In a {@code Transactional} test, call this
   * method before the transaction appends an event or queries a read model.
   *
   * @throws IllegalStateException if the events are not in PostgreSQL, or {@code
   *     trimaran.events.postgresql.disposable} is not true
   * @see PostgresEventLog#reset
   */
  public void reset() {
    if (!(beans.getBeanProvider(EventLog.class).getIfUnique() instanceof PostgresEventLog log)) {
      throw new IllegalStateException(
          "TestEvents needs one event log, in PostgreSQL: set trimaran.events.postgresql.enabled=true"
              + " and remove trimaran.events.in-memory, or use @DirtiesContext for an in-memory log");
    }
    List<RunningProjection> standIns = new ArrayList<>();
    try {
      beans.getBean(RunningProjections.class).startInlineIfStopped(standIns::add);
      log.reset();
    } finally {
      standIns.forEach(RunningProjection::close);
    }
  }

  /**
   * Advances the {@link ManualClock} bean from deadline to deadline, and waits at each until all
   * workers are at rest.
   *
   * @throws IllegalStateException if a worker is stuck, or there is no such bean
   * @see EventStore#passTime
   */
  public void passTime(Duration time) throws InterruptedException {
    ManualClock clock = beans.getBeanProvider(ManualClock.class).getIfUnique();
    if (clock == null) {
      throw new IllegalStateException(
          "passTime needs one ManualClock bean: define it in a @TestConfiguration");
    }
    beans.getBean(EventStore.class).passTime(clock, time);
  }
}
