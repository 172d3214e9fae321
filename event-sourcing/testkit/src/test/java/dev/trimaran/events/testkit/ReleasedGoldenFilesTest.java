package dev.trimaran.events.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.module.SimpleModule;

/** Golden files from earlier releases must still pass, and still detect real changes. */
@ParameterizedClass
@ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"})
@Tag("slow")
class ReleasedGoldenFilesTest {

  private static final class Changed {
    record Priced(BigDecimal small, BigDecimal round, BigDecimal precise) {}
  }

  private static final class WithGetter {
    record Priced(BigDecimal small, BigDecimal round, BigDecimal precise, float ratio) {
      public boolean isCheap() {
        return true;
      }
    }
  }

  private static final BigDecimal SMALL = new BigDecimal("0.10");
  private static final BigDecimal ROUND = new BigDecimal("100.00");
  private static final BigDecimal PRECISE = new BigDecimal("0.123456789012345678");

  private final Path released;
  private final Path files;

  ReleasedGoldenFilesTest(String release, @TempDir Path files) throws Exception {
    this.released = Path.of("src/test/resources/golden", release);
    this.files = files;
    for (String name : List.of("Priced.1.json", "Met.1.json", "Packed.1.json")) {
      Files.copy(released.resolve(name), files.resolve(name));
    }
  }

  private GoldenEvents golden(JsonEvents events) {
    return GoldenEvents.in(files, events).writing(false);
  }

  private GoldenEvents golden(Class<?> priced) {
    return golden(JsonEvents.of(priced, GoldenSamples.Met.class, GoldenSamples.Packed.class));
  }

  @Test
  void releasedFilesPassAndAreNotRewritten() {
    golden(GoldenSamples.EVENTS).check(GoldenSamples.all());
    golden(GoldenSamples.EVENTS).writing(true).check(GoldenSamples.all());
    assertThat(files.resolve("Met.1.json")).hasSameBinaryContentAs(released.resolve("Met.1.json"));
  }

  @Test
  void releasedFilesPassWithADerivedMapperOrANewGetter() {
    var own = GoldenSamples.EVENTS.mapper().rebuild().addModule(new SimpleModule("own")).build();
    golden(GoldenSamples.EVENTS.with(own)).check(GoldenSamples.all());
    golden(WithGetter.Priced.class).check(new WithGetter.Priced(SMALL, ROUND, PRECISE, 1.1f));
  }

  @Test
  void changedFieldsValuesAndUpcastersFailTheCheck() {
    assertThatThrownBy(
            () -> golden(Changed.Priced.class).check(new Changed.Priced(SMALL, ROUND, PRECISE)))
        .hasMessageContainingAll("the sample is written as", "this event is");
    assertThatThrownBy(() ->
            golden(GoldenSamples.EVENTS)
                .check(new GoldenSamples.Priced(ROUND, ROUND, PRECISE, 1.1f)))
        .hasMessageContaining("the sample is written as");
    assertThatThrownBy(() ->
            golden(GoldenSamples.EVENTS.changed("Packed", 1, data -> data.put("total", 6))).check())
        .hasMessageContaining("Packed.1.json: this event is");
  }

  @Test
  void reportsTheNameOfACorruptFile() throws Exception {
    for (String content : List.of("", "[]", "{\"written\":")) {
      Files.writeString(files.resolve("Met.1.json"), content);
      assertThatThrownBy(() -> golden(GoldenSamples.EVENTS).check())
          .hasMessageContaining("Met.1.json is not a golden file");
    }
  }
}
