package dev.trimaran.events.embedded.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.LogFixture;
import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.history.Paging;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Dhistory.events=1000000} tries a longer stream, and prints the time of a page. */
@ParameterizedClass
@EnumSource(
    value = LogKind.class,
    names = {"EMBEDDED", "POSTGRES"})
record HistoryPageGrowthIT(LogKind kind) {

  record Noted(int number) {}

  private static final int BATCH = 1_000;

  @Test
  void aPageCostsTheSameInALongStream() throws Exception {
    try (var fixture = new LogFixture(kind)) {
      var log = new CountingLog(fixture.newLog());
      var store = EventStore.over(log, JsonEvents.of(Noted.class));
      for (int length : List.of(BATCH, Integer.getInteger("history.events", 10 * BATCH))) {
        String stream = "stream-" + length;
        for (int i = 0; i < length / BATCH; i++) {
          store.append(stream, ExpectedRevision.ANY, Collections.nCopies(BATCH, new Noted(i)));
        }
        for (Paging paging :
            List.of(
                Paging.forward(50), Paging.backward(50), Paging.backward(50).from(length / 2))) {
          Cost cost =
              log.measure(() -> assertThat(store.history(stream, paging).entries()).hasSize(50));
          assertThat(List.of(cost.requests(), cost.events())).containsExactly(1L, 51L);
          if (System.getProperty("history.events") != null) {
            System.out.println(
                kind
                    + " "
                    + stream
                    + " "
                    + paging
                    + ": "
                    + medianMicros(store, stream, paging)
                    + " us");
          }
        }
      }
    }
  }

  private static long medianMicros(EventStore store, String stream, Paging paging) {
    long[] nanos = new long[501];
    for (int i = 0; i < nanos.length; i++) {
      long began = System.nanoTime();
      store.history(stream, paging);
      nanos[i] = System.nanoTime() - began;
    }
    Arrays.sort(nanos);
    return nanos[nanos.length / 2] / 1_000;
  }
}
