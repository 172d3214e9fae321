package dev.trimaran.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;

/** Checks that the starter works with the dependencies that Maven or Gradle has resolved. */
@SpringBootTest(classes = InMemoryStoreTest.Events.class, properties = "trimaran.events.in-memory=true")
class InMemoryStoreTest {
  record Opened(String owner) {}

  @EnableAutoConfiguration
  static class Events {
    @Bean
    JsonEvents events() {
      return JsonEvents.of(Opened.class);
    }
  }

  @Test
  void storesAnEvent(@Autowired EventStore store) {
    store.append("account-1", ExpectedRevision.ANY, List.of(new Opened("c1")));

    assertThat(store.read("account-1")).containsExactly(new Opened("c1"));
  }
}
