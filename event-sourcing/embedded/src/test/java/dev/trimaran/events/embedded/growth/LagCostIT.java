package dev.trimaran.events.embedded.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.LogFixture;
import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.status.Lag;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LagCostIT {
  record Paid() {}

  record Viewed() {}

  @ParameterizedTest
  @EnumSource(names = {"MEMORY", "EMBEDDED", "POSTGRES"})
  void estimatesALargeLagFromSamplesOfTheFollowedEvents(LogKind kind) throws Exception {
    try (var fixture = new LogFixture(kind)) {
      var log = new CountingLog(fixture.newLog());
      var store = EventStore.over(log, JsonEvents.of(Paid.class, Viewed.class));
      store.handler("mail").on(Paid.class, (event, call) -> {}).start().close();
      store.append("a", ExpectedRevision.ANY, Collections.nCopies(12_000, new Paid()));
      store.append(
          "b",
          ExpectedRevision.ANY,
          IntStream.range(0, 8_000).mapToObj(i -> i % 2 == 0 ? new Paid() : new Viewed()).toList());
      store.append("c", ExpectedRevision.ANY, Collections.nCopies(2_000, new Viewed()));
      Cost cost =
          log.measure(() -> {
            Lag lag = WorkerAdmin.handlers(log).lag("mail").orElseThrow();
            assertThat(lag.events()).isBetween(15_500L, 16_500L);
            assertThat(lag.estimated()).isTrue();
          });
      assertThat(cost.events()).isLessThan(14_100);
      assertThat(cost.requests()).isLessThan(60);
    }
  }
}
