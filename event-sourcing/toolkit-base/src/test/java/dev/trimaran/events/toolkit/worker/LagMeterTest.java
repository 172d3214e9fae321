package dev.trimaran.events.toolkit.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Remaining;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LagMeterTest {
  record Paid() {}

  record Shipped() {}

  private long nowMs;
  private long reads;
  private boolean isDown;
  private final WorkerClock clock = new WorkerClock(() -> nowMs, () -> Instant.ofEpochMilli(nowMs));
  private final EventLog log =
      new ForwardingEventLog(new MemoryEventLog(clock.wall())) {
        @Override
        public Page read(Read read) {
          if (isDown) {
            throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "no leader");
          }
          reads++;
          return super.read(read);
        }
      };
  private final LagMeter meter = new LagMeter(log, clock);

  private void append(Object event, int count) {
    EventStore.over(log, JsonEvents.of(Paid.class, Shipped.class))
        .append("orders", ExpectedRevision.ANY, Collections.nCopies(count, event));
  }

  private Lag report(int handled, long position) {
    var remaining = Remaining.of(Coverage.at(position, List.of("Paid")), List.of(), null);
    return meter.report(
        new Notice.Progressed(handled, position, 0, false, 0, remaining), remaining);
  }

  @Test
  void frequentReportsShareTheirReads() {
    append(new Paid(), 1_000);
    for (int position = 1; position <= 1_000; position++) {
      nowMs++;
      assertThat(report(1, position).events()).isEqualTo(1_000 - position);
    }
    assertThat(reads).isLessThan(25);
  }

  @Test
  void theLagAgeKeepsGrowingDuringAnOutage() {
    append(new Paid(), 3);
    report(0, 0);
    isDown = true;
    nowMs = 60_000;
    assertThat(report(0, 0)).isEqualTo(new Lag(3, 0, Duration.ofMinutes(1), true));
  }

  @Test
  void countsOnlyTheMissedTypeBehindTheCheckpoint() {
    append(new Paid(), 3);
    append(new Shipped(), 2);
    append(new Paid(), 1);
    var coverage = new Coverage(5, List.of("Paid", "Shipped"), Map.of("Shipped", 0L));
    assertThat(LagMeter.measure(log, clock, Remaining.of(coverage, List.of(), null)).events())
        .isEqualTo(3);
  }
}
