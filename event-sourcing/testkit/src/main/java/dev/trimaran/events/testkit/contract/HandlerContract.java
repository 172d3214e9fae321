package dev.trimaran.events.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.process.WorkerStatus;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests event handlers on a log. Add this interface to a subclass of {@link EventLogContract}. */
public interface HandlerContract extends LogUnderTest {

  /**
   * A stuck stream survives a restart, and continues in order after its failed event is skipped.
   */
  @Test
  @DisplayName("A handler resumes a stuck stream after a restart")
  default void aHandlerResumesAStuckStreamAfterARestart() throws InterruptedException {
    record Numbered(int number) {}
    var store = EventStore.over(log(), JsonEvents.of(Numbered.class));
    var timeout = Duration.ofSeconds(90);
    String name = "contract-" + UUID.randomUUID();
    String failing = Samples.fresh("failing");
    String healthy = Samples.fresh("healthy");
    var handled = new LinkedBlockingQueue<Integer>();
    var handler =
        store
            .handler(name)
            .fromNow()
            .retrying(Backoff.NONE)
            .on(
                Numbered.class,
                (event, call) -> {
                  if (event.number() == 1) {
                    throw new IOException("a deliberate failure");
                  }
                  handled.add(event.number());
                });
    store.append(healthy, ExpectedRevision.ANY, List.of(new Numbered(0)));
    try (var first = handler.start()) {
      store.append(failing, ExpectedRevision.ANY, List.of(new Numbered(1), new Numbered(2)));
      store.append(healthy, ExpectedRevision.ANY, List.of(new Numbered(3)));
      assertThat(handled.poll(timeout.toSeconds(), TimeUnit.SECONDS)).isEqualTo(3);
      assertThat(first.await(Samples.lastPosition(log()), Duration.ZERO)).isFalse();
    }
    store.append(failing, ExpectedRevision.ANY, List.of(new Numbered(4)));
    var admin = WorkerAdmin.handlers(log());
    assertThat(admin.list()).extracting(WorkerStatus::name).contains(name);
    assertThat(admin.status(name).lag()).hasValue(1);
    assertThat(admin.skip(name, failing).reason()).contains("a deliberate failure");
    try (var second = handler.start()) {
      assertThat(second.await(Samples.lastPosition(log()), timeout)).isTrue();
    }
    assertThat(handled).containsExactly(2, 4);
    assertThat(admin.status(name).stuck()).isEmpty();
    assertThat(Samples.stream(log(), "handler:" + name)).hasSize(1);
    assertThat(Samples.stream(log(), "handler:" + name + ":state")).hasSize(1);
  }
}
