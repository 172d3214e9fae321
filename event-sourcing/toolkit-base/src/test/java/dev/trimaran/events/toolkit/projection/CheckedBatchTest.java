package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import dev.trimaran.events.toolkit.worker.history.HeldEvents;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckedBatchTest {
  record Registered(String customer) {}

  private final EventStore store =
      EventStore.over(
          new MemoryEventLog(),
          JsonEvents.of(Registered.class).subject(Registered.class, Registered::customer));
  private long nowMs;
  private boolean hasRead;

  @Test
  void rechecksErasuresAfterWaitingForAConnectionAndMakesProgress(@TempDir Path directory) {
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("people.db"));
    var slow =
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> {
                  if (hasRead) {
                    store.forget("ada");
                    nowMs += HeldEvents.MAX_AGE_MS;
                  }
                  return method.invoke(database, arguments);
                });
    store.append("a", ExpectedRevision.ANY, List.of(new Registered("ada"), new Registered("bob")));
    List<String> applied = new ArrayList<>();
    Worker worker =
        Projector.of(store.log(), store.events(), slow)
            .adapter(
                Projection.named("people")
                    .on(Registered.class, (event, db) -> applied.add(event.customer())),
                1)
            .newWorker(new WorkerClock(() -> nowMs, InstantSource.system()));

    worker.accept(new WorkerInput.Wake());
    for (int i = 0; i < 30; i++) {
      Worker.Job job =
          Objects.requireNonNull(
              Optional.ofNullable(worker.take(false)).orElseGet(() -> worker.take(true)));
      job.run(0);
      hasRead |= job.followsLog();
    }

    assertThat(applied).containsExactly("bob");
  }
}
