package dev.trimaran.events.toolkit.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshotException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Every kind of class is read back as it was written, wherever the toolkit stores it. */
class ValueOracleTest {

  private static final JsonMapper RENAMING =
      PlainJson.MAPPER
          .rebuild()
          .propertyNamingStrategy(PropertyNamingStrategies.UPPER_SNAKE_CASE)
          .build();

  private static final String ACCEPTED = "src/test/resources/released/f93007c/values.csv";

  /** Release 0.7.0 accepted these values, but did not store all their fields. */
  private static final Set<String> INCOMPLETE = Set.of("javaPrivate");

  private final MemoryEventLog log = new MemoryEventLog();

  static Stream<Arguments> samples() {
    return ValueSamples.ALL.keySet().stream()
        .flatMap(name -> Stream.of(ValuePlace.values()).map(place -> arguments(place, name)));
  }

  static Stream<String> eventsOfRelease070() throws IOException {
    return Files.readAllLines(Path.of(ACCEPTED)).stream()
        .map(line -> line.split(",", 2)[1])
        .filter(name -> !INCOMPLETE.contains(name))
        .distinct();
  }

  private static Object sample(String name) {
    return ValueSamples.ALL.getOrDefault(name, "");
  }

  private static JsonEvents events(String name) {
    return ValuePlace.events(sample(name));
  }

  private static void assertCopies(List<Object> copies, Object value) {
    assertThat(copies)
        .isNotEmpty()
        .allSatisfy(copy -> {
          assertThat(copy)
              .hasSameClassAs(value)
              .usingRecursiveComparison()
              .ignoringFieldsMatchingRegexes(".*\\$delegate")
              .ignoringCollectionOrderInFields("zones", "labels")
              .isEqualTo(value);
          // The text of a singleton contains its identity.
          if (Set.of("Nobody", "Closed", "Account").contains(value.getClass().getSimpleName())) {
            assertThat(copy).hasToString(value.toString());
          }
        });
  }

  private void check(ValuePlace place, String name, JsonEvents writer, JsonEvents reader) {
    assertThat(place.write(EventStore.over(log, writer), name, sample(name))).isTrue();
    assertCopies(place.read(EventStore.over(log, reader), name, sample(name)), sample(name));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void aValueIsReadBackAsWritten(ValuePlace place, String name) {
    check(place, name, events(name), events(name));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void aValueIsReadWithTheMapperThatWroteIt(ValuePlace place, String name) {
    JsonEvents renaming = events(name).with(RENAMING);
    check(place, name, renaming, renaming);
    if (place != ValuePlace.EVENT) {
      assertThat(place.write(EventStore.over(log, events(name)), name + "2", sample(name)))
          .isTrue();
      assertCopies(
          place.read(EventStore.over(log, renaming), name + "2", sample(name)), sample(name));
    }
  }

  @ParameterizedTest
  @CsvFileSource(files = ACCEPTED)
  void readsWhatRelease070Stored(ValuePlace place, String name) throws IOException {
    JsonEvents events = place == ValuePlace.EVENT ? events(name) : events(name).with(RENAMING);
    var store = EventStore.over(ReleasedData.log("f93007c", "values.jsonl"), events);
    if (!INCOMPLETE.contains(name)) {
      assertCopies(place.read(store, name, sample(name)), sample(name));
    } else if (place == ValuePlace.SNAPSHOT) {
      assertThatThrownBy(() -> place.read(store, name, sample(name)))
          .isInstanceOf(UnusableSnapshotException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"record", "javaInherited", "kotlin_defaults"})
  void aSnapshotOfRelease070WithASetOrAClassIsNotUsedWhileItsEventsExist(String name)
      throws IOException {
    Object state =
        EventStore.over(ReleasedData.log("f93007c", "values.jsonl"), events(name))
            .keeping(Snapshots.of(sample(name).getClass(), SnapshotPolicy.everyEvents(100)))
            .state(
                "state-" + name,
                Decider.of(sample(name), (c, s) -> List.of(), (s, e) -> "replayed"));
    assertThat(state).isEqualTo("replayed");
  }

  /** The mapper of release 0.7.0 is still {@link PlainJson#MAPPER}. */
  @ParameterizedTest
  @MethodSource("eventsOfRelease070")
  void release070ReadsTheSameValueFromTheNewJson(String name) {
    Object value = sample(name);
    assertThat(
            PlainJson.MAPPER.<Object>treeToValue(
                events(name).toJson(value).data(),
                PlainJson.MAPPER.constructType(value.getClass())))
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*\\$delegate", ".*occurredAt")
        .ignoringCollectionOrderInFields("zones", "labels")
        .isEqualTo(value);
  }

  @Test
  void theApplicationsMapperWritesStepsAndSnapshots() {
    JsonEvents events = events("record");
    for (ValuePlace place : List.of(ValuePlace.SNAPSHOT, ValuePlace.PROCESS)) {
      place.write(EventStore.over(log, events), "a", sample("record"));
      place.write(EventStore.over(log, events.with(RENAMING)), "b", sample("record"));
    }
    assertThat(stored("process:a-1")).contains("\"price\"").doesNotContain("PRICE");
    assertThat(stored("process:b-1")).contains("PRICE").doesNotContain("\"price\"");
    assertThat(ReleasedData.lines(log))
        .filteredOn(line -> line.contains("\"snapshot-Priced"))
        .satisfiesExactly(
            first -> assertThat(first).contains("price", "format\\\":1"),
            second -> assertThat(second).contains("PRICE", "format\\\":3"));
  }

  private String stored(String stream) {
    return new String(log.read(Read.stream(stream)).events().getFirst().event().data(), UTF_8);
  }

  @Test
  void anAddedKotlinPropertyHasItsDefaultInOldEvents() {
    var old = (ObjectNode) PlainJson.MAPPER.readTree("{\"ride\":\"r\"}");
    assertThat(events("kotlin_defaults").fromJson(new VersionedEvent("Booked", 1, old)))
        .singleElement()
        .hasToString("Booked(ride=r, seats=1, stops=[Oslo], floor=0)");
  }
}
