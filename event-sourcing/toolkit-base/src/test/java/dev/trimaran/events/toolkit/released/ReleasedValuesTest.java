package dev.trimaran.events.toolkit.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.FieldText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Each value that release 0.8.0 stored is read as that release read it, even if this release would
 * not store the value. {@code values.tsv} has a line for each value that the release accepted: the
 * mapper, the place, the sample's name, and the {@link FieldText} of the copies that it read.
 */
@Tag("slow")
class ReleasedValuesTest {

  /** How the application configured release 0.8.0. Each constant has its own log. */
  enum Mapper {
    DEFAULT,

    /** {@code with(mapper)}, which wrote a snapshot or step only if the default mapper failed. */
    CUSTOM,

    /** {@code writingAllValuesWith(mapper)}, whose values are read after {@code with(mapper)}. */
    CUSTOM_FOR_ALL;

    String file() {
      return "values-" + name().toLowerCase(Locale.ROOT).replace('_', '-') + ".jsonl.gz";
    }

    JsonEvents reader(Object sample) {
      JsonEvents events = ValuePlace.events(sample);
      return this == DEFAULT ? events : events.with(UnusualSamples.customize(events.mapper()));
    }

    /** Uses reflection, because later releases lack the method. */
    JsonEvents writer(Object sample) throws ReflectiveOperationException {
      JsonEvents events = reader(sample);
      return this != CUSTOM_FOR_ALL
          ? events
          : (JsonEvents)
              JsonEvents.class
                  .getMethod("writingAllValuesWith", JsonMapper.class)
                  .invoke(events, events.mapper());
    }
  }

  private static final String RELEASE = "c0412c9";

  /** The tests share these logs, in which each value has its own streams. */
  private static final Map<Mapper, EventLog> LOGS = new EnumMap<>(Mapper.class);

  @BeforeAll
  static void load() throws IOException {
    for (Mapper mapper : Mapper.values()) {
      LOGS.put(mapper, ReleasedData.log(RELEASE, mapper.file()));
    }
  }

  @ParameterizedTest(name = "{0} {1} {2}")
  @CsvFileSource(files = "src/test/resources/released/" + RELEASE + "/values.tsv", delimiter = '\t')
  void readsAValueAsRelease080Did(Mapper mapper, ValuePlace place, String name, String copies) {
    assertThat(read(requireNonNull(LOGS.get(mapper)), mapper, place, name)).isEqualTo(copies);
  }

  private static String read(EventLog log, Mapper mapper, ValuePlace place, String name) {
    Object sample = requireNonNull(samples().get(name), name);
    return FieldText.of(place.read(EventStore.over(log, mapper.reader(sample)), name, sample));
  }

  private static Map<String, Object> samples() {
    Map<String, Object> all = new LinkedHashMap<>(ValueSamples.ALL);
    all.putAll(UnusualSamples.ALL);
    return all;
  }

  /** Writes the logs and {@code values.tsv} into a directory, with release 0.8.0's jars. */
  public static void main(String[] directory) throws Exception {
    List<String> results = new ArrayList<>();
    for (Mapper mapper : Mapper.values()) {
      var log = new MemoryEventLog();
      List<Map.Entry<ValuePlace, String>> accepted = new ArrayList<>();
      for (var sample : samples().entrySet()) {
        var store = EventStore.over(log, mapper.writer(sample.getValue()));
        for (ValuePlace place : ValuePlace.values()) {
          if (place.write(store, sample.getKey(), sample.getValue())) {
            accepted.add(Map.entry(place, sample.getKey()));
          }
        }
      }
      try (var out =
          new GZIPOutputStream(Files.newOutputStream(Path.of(directory[0], mapper.file())))) {
        out.write(String.join("\n", ReleasedData.lines(log)).getBytes(UTF_8));
      }
      for (var value : accepted) {
        String copies = read(log, mapper, value.getKey(), value.getValue());
        results.add(
            String.join("\t", mapper.name(), value.getKey().name(), value.getValue(), copies));
      }
    }
    Files.write(Path.of(directory[0], "values.tsv"), results);
  }
}
