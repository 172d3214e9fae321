package dev.trimaran.cli.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.testsupport.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the example of a stuck handler in {@code docs/events/workers.md}. */
class WorkersPageTest {

  private static final String PAGE = "../docs/events/workers.md";

  record Opened(String owner) {}

  @Test
  void explainsAndRetriesAStuckStreamAsThePageShows() throws Exception {
    var isFull = new AtomicBoolean(true);
    try (var store = EventStore.over(new MemoryEventLog(), JsonEvents.of(Opened.class))) {
      store.append("account-7", ExpectedRevision.ANY, List.of(new Opened("ann")));
      store
          .handler("mail")
          .retrying(Backoff.NONE)
          .on(
              Opened.class,
              (event, call) -> {
                if (isFull.get()) {
                  throw new IOException("mailbox full");
                }
              })
          .start();
      WorkerAdmin admin = WorkerAdmin.handlers(store.log());
      Await.until(
          "a stuck stream",
          () -> admin.list().stream().anyMatch(worker -> !worker.stuck().isEmpty()));
      assertThat(withoutNumbers(Files.readString(Path.of(PAGE))))
          .containsIgnoringWhitespaces(
              "$ trimaran handler explain mail" + withoutNumbers(explain(admin)) + "```");

      isFull.set(false);
      retry(store);
      Await.until("the retry", () -> admin.status("mail").stuck().isEmpty());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"WorkerAdmin"})
  void containsTheExampleOfThePage(String keyword) throws IOException {
    String page = Files.readString(Path.of(PAGE));
    String source =
        Files.readString(
            Path.of("src/test/java/" + getClass().getName().replace('.', '/') + ".java"));
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(page).results())
        .filteredOn(example -> example.group(1).contains(keyword))
        .isNotEmpty()
        .allSatisfy(example -> assertThat(source).containsIgnoringWhitespaces(example.group(1)));
  }

  private static void retry(EventStore store) {
    WorkerAdmin admin = WorkerAdmin.handlers(store.log());
    for (Stuck stuck : admin.status("mail").stuck()) {
      if (stuck.reason().contains("mailbox full")) {
        admin.retry("mail", stuck.key());
      }
    }
  }

  private static String explain(WorkerAdmin admin) {
    var bytes = new ByteArrayOutputStream();
    WorkerCommands.explain(
        new PrintStream(bytes, true, StandardCharsets.UTF_8),
        WorkerCommands.Kind.handlers(),
        WorkerCommands.Measured.of(admin, admin.status("mail")));
    return bytes.toString(StandardCharsets.UTF_8);
  }

  /** Ages and the checkpoint's position differ between runs. */
  private static String withoutNumbers(String text) {
    return text.replaceAll("~?\\d+", "N");
  }
}
