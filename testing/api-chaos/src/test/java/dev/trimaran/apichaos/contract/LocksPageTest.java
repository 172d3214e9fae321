package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Election;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LocksPageTest extends LockFixture {
  private final List<String> output = new CopyOnWriteArrayList<>();

  @Test
  void runsTheExamples() {
    Trimaran trimaran = client();
    var invoices = trimaran.map("invoices", String.class, String.class);
    try (LockHandle lock = trimaran.lock("billing").acquire(Duration.ofSeconds(5))) {
      invoices.fencedBy(lock).put("1042", "paid");
    }
    assertThat(invoices.remove("1042")).isTrue();

    Election election = trimaran.election("indexer");
    election.campaign(
        "host-a:8080",
        leadership -> {
          while (leadership.isHeld()) {
            indexNextBatch(leadership.token());
          }
        });
    election.observe(leader -> show(leader.orElse("no leader")));
    Await.asserted(() -> assertThat(output).contains("host-a:8080"));

    trimaran.schedule("cleanup", Duration.ofMinutes(1), this::cleanUp);

    var reports = trimaran.map("reports", String.class, String.class);
    trimaran.schedule(
        "report",
        Duration.ofHours(1),
        (period, lock) -> {
          reports.fencedBy(lock).put(period.toString(), "done");
        });
  }

  @Test
  void containsEveryExampleOfThePage() throws IOException {
    String page = Files.readString(Path.of("../../docs/java/locks.md"));
    String source =
        Files.readString(
            Path.of("src/test/java/" + getClass().getName().replace('.', '/') + ".java"));
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(page).results())
        .isNotEmpty()
        .allSatisfy(example -> assertThat(source).containsIgnoringWhitespaces(example.group(1)));
  }

  private void indexNextBatch(long token) throws InterruptedException {
    show("token " + token);
    new CountDownLatch(1).await();
  }

  private void show(String line) {
    output.add(line);
  }

  private void cleanUp() {}
}
