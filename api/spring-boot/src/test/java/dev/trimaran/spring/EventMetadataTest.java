package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.context.MetadataSource;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.spring.events.EventHandler;
import dev.trimaran.testsupport.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.annotation.Order;

@Tag("slow")
class EventMetadataTest {
  record Placed(String order) {}

  static class Mail {
    final CompletableFuture<Metadata> received = new CompletableFuture<>();

    @EventHandler("mail")
    void placed(Placed placed) {
      received.complete(Metadata.current());
    }
  }

  /** A source that depends on the store must not cause a cycle of beans. */
  @Order(1)
  record Users(EventStore store) implements MetadataSource {
    @Override
    public Metadata metadata() {
      return Metadata.NONE.with("user", "u7");
    }
  }

  @Test
  void aHandlerReceivesTheEntriesOfAllSourceBeans() {
    Metadata defaults = Metadata.NONE.with("tenant", "acme").with("user", "anonymous");
    Applications.runner()
        .withBean(EventLog.class, MemoryEventLog::new)
        .withBean(JsonEvents.class, () -> JsonEvents.of(Placed.class))
        .withBean(MetadataSource.class, () -> () -> defaults)
        .withBean(Users.class)
        .withBean(Mail.class)
        .run(context -> {
          context
              .getBean(EventStore.class)
              .append("a", ExpectedRevision.ANY, List.of(new Placed("a")));
          assertThat(context.getBean(Mail.class).received)
              .succeedsWithin(Await.TIMEOUT)
              .isEqualTo(defaults.with("user", "u7"));
        });
  }
}
