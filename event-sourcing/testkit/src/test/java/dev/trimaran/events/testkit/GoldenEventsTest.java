package dev.trimaran.events.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Golden files detect record changes that break previously stored events. */
class GoldenEventsTest {

  /** The same event in three successive versions of an application. */
  private static final class First {
    record Opened(String name) {}
  }

  private static final class Second {
    record Opened(String owner) {}
  }

  private static final class Third {
    record Opened(String owner, long limit) {}
  }

  private static final JsonEvents FIRST = JsonEvents.of(First.Opened.class);
  private static final JsonEvents SECOND =
      JsonEvents.of(Second.Opened.class)
          .changed("Opened", 1, data -> data.set("owner", data.remove("name")));

  @TempDir private Path files;

  private GoldenEvents golden(JsonEvents events) {
    return GoldenEvents.in(files, events).writing(false);
  }

  @Test
  void writesAMissingGoldenFileOnlyOnRequest() throws Exception {
    assertThatThrownBy(() -> golden(FIRST).check(new First.Opened("ada")))
        .isInstanceOf(AssertionError.class)
        .hasMessage(
            "Opened.1.json is missing: run this test once with -Dgolden.write=true and commit the file");

    golden(FIRST).writing(true).check(new First.Opened("ada"));

    golden(FIRST).check(new First.Opened("ada"));
    assertThat(Files.readString(files.resolve("Opened.1.json")))
        .isEqualToIgnoringWhitespace(
            "{ 'written': { 'name': 'ada' }, 'today': [ { 'Opened': { 'name': 'ada' } } ] }"
                .replace('\'', '"'));
  }

  @Test
  void detectsARecordThatChangedWithoutANewVersion() {
    golden(FIRST).writing(true).check(new First.Opened("ada"));
    assertThatThrownBy(
            () -> golden(JsonEvents.of(Second.Opened.class)).check(new Second.Opened("ada")))
        .hasMessageContaining("the sample is written as {\"owner\":\"ada\"}, but version 1 has")
        .hasMessageContaining("lacks owner and has the unknown field name");
  }

  @Test
  void checksThatEveryEventVersionIsReadable() {
    golden(FIRST).writing(true).check(new First.Opened("ada"));
    golden(SECOND).writing(true).check(new Second.Opened("ada"));
    JsonEvents third =
        JsonEvents.of(Third.Opened.class)
            .changed("Opened", 1, data -> data.set("owner", data.remove("name")))
            .changed("Opened", 2, data -> data.put("limit", 100));
    golden(third).writing(true).check(new Third.Opened("ada", 5));

    golden(third).check(new Third.Opened("ada", 5));
    assertThat(files).isDirectoryContaining("glob:**Opened.3.json");
    assertThatThrownBy(() -> golden(FIRST).check())
        .hasMessageContaining("Opened.2.json can no longer be read")
        .hasMessageContaining("it was written by a newer application");
  }
}
