package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Payload;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SharedRetriesTest {
  record Noted(int key, int round) {}

  private static final int KEYS = 10;
  private static final int ROUNDS = 3;
  private static final int GAP = 700;

  private final AtomicLong read = new AtomicLong();
  private final EventStore store =
      EventStore.over(
          new ForwardingEventLog(new MemoryEventLog(InstantSource.system())) {
            @Override
            public Page read(Read request) {
              Page page = super.read(request);
              read.addAndGet(page.events().size());
              return page;
            }
          },
          JsonEvents.of(Noted.class));
  private final List<Noted> handled = new CopyOnWriteArrayList<>();
  private volatile Predicate<Noted> failsCall = event -> false;
  private volatile Predicate<Noted> failsRouting = event -> false;
  private final ProcessDefinition<Integer, Noted> definition =
      ProcessDefinition.of(
              "notes",
              Decider.<Input<Noted>, Integer, Action>of(
                  0, (input, state) -> decide(input), (state, action) -> state))
          .follows(Noted.class, this::route);

  private List<Action> decide(Input<Noted> input) {
    Noted event = ((Input.Happened<Noted>) input).event();
    if (failsCall.test(event)) {
      throw new IllegalStateException("a bug");
    }
    handled.add(event);
    return List.of();
  }

  private @Nullable String route(Noted event) {
    if (event.key() >= 0 && failsRouting.test(event)) {
      throw new IllegalStateException("a bug");
    }
    return event.key() < 0 ? null : "p" + event.key();
  }

  private ProcessWorker<Integer, Noted> stuckWorker() throws InterruptedException {
    for (int round = 0; round < ROUNDS; round++) {
      for (int key = 0; key < KEYS; key++) {
        store.append("note-" + key, ExpectedRevision.ANY, List.of(new Noted(key, round)));
      }
      store.append("other", ExpectedRevision.ANY, Collections.nCopies(GAP, new Noted(-1, 0)));
    }
    var worker = store.worker(definition);
    worker.runOnce(Duration.ZERO);
    read.set(0);
    return worker;
  }

  private void assertAllHandledInOrder() {
    assertThat(handled.stream().collect(Collectors.groupingBy(Noted::key)).values())
        .hasSize(KEYS)
        .allSatisfy(own -> assertThat(own).extracting(Noted::round).containsExactly(0, 1, 2));
  }

  @Test
  void processesThatAreRetriedOneByOneShareOneLogScan() throws Exception {
    failsCall = event -> true;
    try (var worker = stuckWorker()) {
      failsCall = event -> false;
      worker.stuck().forEach(each -> worker.retry(each.key()));
    }
    assertAllHandledInOrder();
    assertThat(read).hasValueLessThan(ROUNDS * GAP * 3 / 2);
  }

  @Test
  void streamsThatAreReleasedOneByOneShareOneLogScan() throws Exception {
    failsRouting = event -> true;
    try (var worker = stuckWorker()) {
      failsRouting = event -> false;
      worker.stuck().reversed().forEach(each -> worker.retry(each.key()));
    }
    assertAllHandledInOrder();
    assertThat(read).hasValueLessThan(ROUNDS * GAP * 3 / 2);
  }

  @Test
  void aRetryThatFailsAgainDoesNotReadAhead() throws Exception {
    failsCall = event -> true;
    try (var worker = stuckWorker()) {
      assertThat(worker.retry("p0")).isFalse();
    }
    assertThat(read).hasValueLessThan(100);
  }

  @Test
  void aRestartReadsOnlyTheRequestsSinceItsOldestOpenInput() throws Exception {
    var old = new WorkerLog.Request("resolved", 0, false, "");
    new WorkerLog(store.log(), WorkerLog.Kind.PROCESS, "notes")
        .request(Collections.nCopies(1_000, old), each -> false);
    failsCall = event -> true;
    stuckWorker().close();
    read.set(0);
    try (var worker = store.worker(definition)) {
      worker.runOnce(Duration.ZERO);
      assertThat(worker.stuck()).hasSize(KEYS);
    }
    assertThat(read).hasValueLessThan(200);
  }

  @Test
  void deliversAnEventThatWasUnreadableDuringTheSharedScan() throws Exception {
    failsCall = event -> true;
    failsRouting = new Noted(1, 1)::equals;
    try (var worker = stuckWorker()) {
      failsCall = event -> false;
      worker.retry("p0");
      failsRouting = event -> false;
      worker.retry("stream:note-1");
      worker.stuck().forEach(each -> worker.retry(each.key()));
    }
    assertAllHandledInOrder();
  }

  @Test
  void retriesAsManyKeysAtOnceAsTheConcurrencyAllows() throws Exception {
    failsCall = event -> true;
    stuckWorker().close();
    var running = new AtomicInteger();
    var peak = new AtomicInteger();
    failsCall =
        event -> {
          peak.accumulateAndGet(running.incrementAndGet(), Math::max);
          if (peak.get() < 4) {
            Await.until("four calls overlap", () -> peak.get() >= 4);
          }
          running.decrementAndGet();
          return false;
        };
    WorkerAdmin.processes(store.log()).retryAll("notes");
    try (var worker = store.worker(definition.concurrency(4)).start()) {
      Await.until("all events are handled", () -> handled.size() == KEYS * ROUNDS);
      assertThat(worker.stuck()).isEmpty();
    }
    assertAllHandledInOrder();
    assertThat(peak).hasValue(4);
  }

  @Test
  void theIndexOmitsNoEventWhenKeysChangeAndPagesAreDiscarded() {
    var random = new Random(1);
    List<Item> log =
        IntStream.range(0, 300)
            .mapToObj(i -> Item.untimed("k" + random.nextInt(6), i, new Payload.Resume(null)))
            .toList();
    var index = new BacklogIndex(6_000);
    Map<String, StoredBacklog> backlogs = new HashMap<>();
    int hits = 0;
    for (int i = 0; i < 3_000; i++) {
      backlogs.remove("k" + random.nextInt(60));
      String key = "k" + random.nextInt(6);
      backlogs.put(key, new StoredBacklog(key, 0, null, ""));
      int from = random.nextInt(log.size());
      switch (index.find(Set.of(key), from, log.size(), 5, backlogs)) {
        case BacklogIndex.Lookup.Known(var positions, long next) -> {
          hits++;
          assertThat(positions)
              .isEqualTo(
                  log.subList(from, (int) next).stream()
                      .filter(each -> each.key().equals(key))
                      .map(Item::position)
                      .toList());
        }
        case BacklogIndex.Lookup.Unknown(long before) -> {
          int next = (int) Math.min(before, from + 40L);
          index.add(from, next, log.subList(from, next), backlogs);
        }
      }
    }
    assertThat(hits).isBetween(500, 2_500);
  }
}
