package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.JobCall;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real processes share a job on PostgreSQL. */
class KilledJobIT {

  private static final Duration RATE = Duration.ofSeconds(1);

  /** Records each call in a file, and does not return while the file {@code hold} exists. */
  static final class Application {
    record Unused() {}

    public static void main(String[] args) throws InterruptedException {
      var pool = new HikariDataSource();
      pool.setJdbcUrl(args[0]);
      Path directory = Path.of(args[1]);
      EventStore.over(PostgresEventLog.open(pool), JsonEvents.of(Unused.class))
          .job(
              "billing",
              call -> {
                record(directory, "began", call);
                Await.until("the release", () -> Files.notExists(directory.resolve("hold")));
                record(directory, "ended", call);
              })
          .every(RATE)
          .allMissedPeriods()
          .lease(Duration.ofSeconds(3))
          .start();
      Thread.currentThread().join();
    }

    private static void record(Path directory, String what, JobCall call) throws IOException {
      Files.writeString(
          directory.resolve("calls"),
          "%s %s %s %s%n"
              .formatted(what, call.period(), call.idempotencyKey(), ProcessHandle.current().pid()),
          StandardOpenOption.APPEND);
    }
  }

  private record Call(Instant period, String key, long pid) {}

  @TempDir private Path directory = Path.of("");
  private final Map<Long, Process> instances = new HashMap<>();

  @AfterEach
  void killAll() throws InterruptedException {
    for (Process instance : instances.values()) {
      instance.destroyForcibly().waitFor();
    }
  }

  private void start(String url) throws IOException {
    Process instance =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName(),
                url,
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log-" + instances.size()).toFile())
            .start();
    instances.put(instance.pid(), instance);
  }

  private List<Call> calls(String what) throws IOException {
    return Files.readAllLines(directory.resolve("calls")).stream()
        .map(line -> line.split(" ", -1))
        .filter(fields -> fields.length == 4 && fields[0].equals(what))
        .map(fields -> new Call(Instant.parse(fields[1]), fields[2], Long.parseLong(fields[3])))
        .toList();
  }

  /** Blocks the next run, and returns it. */
  private Call holdRun() throws IOException {
    Files.createFile(directory.resolve("hold"));
    Await.pause(RATE.multipliedBy(2));
    Await.until("a blocked run", () -> !calls("ended").contains(calls("began").getLast()));
    return calls("began").getLast();
  }

  private void releaseAndCatchUp() throws IOException {
    Files.delete(directory.resolve("hold"));
    Instant now = Instant.now();
    Await.until("the missed periods", () -> calls("ended").getLast().period().isAfter(now));
  }

  @Test
  void completesEachPeriodOnceOrRepeatsItWithTheSameKey() throws Exception {
    String url = LogFixture.postgres().newDatabase();
    Files.createFile(directory.resolve("calls"));
    start(url);
    start(url);
    Await.until("two runs", () -> calls("ended").size() >= 2);

    Call killed = holdRun();
    Objects.requireNonNull(instances.get(killed.pid())).destroyForcibly().waitFor();
    releaseAndCatchUp();
    Call lastKilled = holdRun();
    killAll();
    Await.pause(RATE.multipliedBy(2));
    start(url);
    start(url);
    releaseAndCatchUp();
    killAll();

    List<Instant> ended = calls("ended").stream().map(Call::period).toList();
    assertThat(ended)
        .isEqualTo(
            Stream.iterate(ended.getFirst(), period -> period.plus(RATE))
                .limit(ended.size())
                .toList());
    for (Call repeated : List.of(killed, lastKilled)) {
      assertThat(calls("began"))
          .filteredOn(call -> call.period().equals(repeated.period()))
          .hasSize(2)
          .doesNotHaveDuplicates()
          .allMatch(call -> call.key().equals(repeated.key()));
    }
  }
}
