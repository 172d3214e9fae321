package dev.trimaran.events.testkit;

import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Proves that every event ever written can still be read. The application has a file for each
 * version of each type, {@code Opened.2.json}, with an event as it was written then and its present
 * form. The data of a version never changes. The present form may change, which a review of the
 * file shows.
 *
 * <pre>{@code
 * GoldenEvents.in(Path.of("src/test/resources/events"), events)
 *     .check(new Opened("ada", "EUR"), new Deposited(50));
 * }</pre>
 *
 * <p>Files written by an earlier release of the toolkit keep passing, although that release wrote
 * some values in another notation.
 *
 * <p>{@code -Dgolden.write=true} writes missing files, and updates the present form of old events.
 */
public final class GoldenEvents {

  /** The system property that makes the test write files instead of comparing them. */
  public static final String WRITE = "golden.write";

  private static final Pattern FILE_NAME = Pattern.compile("(.+)\\.(\\d+)\\.json");

  private final Path directory;
  private final JsonEvents events;
  private final JsonMapper mapper;
  private final boolean write;

  private GoldenEvents(Path directory, JsonEvents events, boolean write) {
    this.directory = directory;
    this.events = events;
    this.mapper = events.mapper().rebuild().enable(SerializationFeature.INDENT_OUTPUT).build();
    this.write = write;
  }

  /** Uses the files of a directory, relative to the tested module. */
  public static GoldenEvents in(Path directory, JsonEvents events) {
    return new GoldenEvents(directory, events, Boolean.getBoolean(WRITE));
  }

  /** Sets whether to write files, in place of the system property. */
  public GoldenEvents writing(boolean files) {
    return new GoldenEvents(directory, events, files);
  }

  /**
   * Checks all files, and that each sample is written like the event in the file of its version.
   *
   * @param samples one event of each present type
   * @throws AssertionError that lists all differences
   */
  public void check(Object... samples) {
    List<String> faults = new ArrayList<>();
    for (Object sample : samples) {
      checkSample(sample, faults);
    }
    for (Path file : files()) {
      checkFile(file, faults);
    }
    if (!faults.isEmpty()) {
      throw new AssertionError(String.join("\n", faults));
    }
  }

  /** Checks that a sample is written in the format of its version. */
  private void checkSample(Object sample, List<String> faults) {
    VersionedEvent written = events.toJson(sample);
    Path file = directory.resolve(written.type() + "." + written.version() + ".json");
    JsonNode data = mapper.readTree(mapper.writeValueAsBytes(written.data()));
    if (Files.exists(file)) {
      JsonNode golden = parse(file).path("written");
      if (!golden.equals(data)
          && !matchesEarlier(golden, data, old -> old.valueToTree(sample))
          && !matchesEarlier(golden, data, old -> events.with(old).toJson(sample).data())) {
        faults.add(
            String.format(
                Locale.ROOT,
                "%s: the sample is written as %s, but version %d has %s: if the record has changed,"
                    + " declare a new version with JsonEvents.changed",
                file.getFileName(),
                data,
                written.version(),
                golden));
      }
    } else if (write) {
      ObjectNode golden = mapper.createObjectNode();
      golden.set("written", data);
      save(file, golden);
    } else {
      faults.add(
          "%s is missing: run this test once with -D%s=true and commit the file"
              .formatted(file.getFileName(), WRITE));
    }
  }

  /** Checks that an old event has the present form that its file has. */
  private void checkFile(Path file, List<String> faults) {
    ObjectNode golden = parse(file);
    JsonNode today;
    try {
      today = today(mapper, file, golden);
    } catch (RuntimeException e) {
      faults.add("%s can no longer be read: %s".formatted(file.getFileName(), e.getMessage()));
      return;
    }
    if (!today.equals(golden.get("today"))
        && !matchesEarlier(golden.path("today"), today, old -> today(old, file, golden))) {
      if (write) {
        golden.set("today", today);
        save(file, golden);
      } else {
        faults.add(
            "%s: this event is read as %s, but %s was expected: fix the upcasters, or run with -D%s=true"
                    .formatted(file.getFileName(), today, golden.get("today"), WRITE)
                + " and review the difference");
      }
    }
  }

  /** The present form of the event in a file, as a mapper reads and writes it. */
  private JsonNode today(JsonMapper json, Path file, ObjectNode golden) {
    Matcher name = FILE_NAME.matcher(file.getFileName().toString());
    if (!name.matches()) {
      throw new IllegalArgumentException("a golden file must be named TYPE.VERSION.json");
    }
    // Parsed again, because a step may change the data.
    var data = (ObjectNode) json.readTree(mapper.writeValueAsBytes(golden.path("written")));
    var written = new VersionedEvent(name.group(1), Integer.parseInt(name.group(2)), data);
    var today = json.createArrayNode();
    for (Object value : events.with(json).fromJson(written)) {
      today.addObject().set(value.getClass().getSimpleName(), json.valueToTree(value));
    }
    // Converted to bytes and back like the file, because the nodes of 1 and 1L are not equal.
    return json.readTree(json.writeValueAsBytes(today));
  }

  // ---- files of earlier releases

  /**
   * Whether an earlier release would have written what a file has.
   *
   * @param now the same value in the notation of this release
   */
  private boolean matchesEarlier(
      JsonNode golden, JsonNode now, Function<JsonMapper, JsonNode> writer) {
    for (JsonMapper old : EarlierMappers.of(events.mapper())) {
      try {
        JsonNode saved = old.readTree(old.writeValueAsBytes(writer.apply(old)));
        if (matches(golden, mapper.readTree(old.writeValueAsBytes(saved)), now)) {
          return true;
        }
      } catch (RuntimeException _) {
        // That release could not convert this value, so it has not written the file.
      }
    }
    return false;
  }

  /** Equality, except that the file may lack the fields of getters that were added since. */
  private static boolean matches(JsonNode golden, JsonNode earlier, JsonNode now) {
    if (golden.isArray() && earlier.isArray() && golden.size() == earlier.size()) {
      return IntStream.range(0, golden.size())
          .allMatch(i -> matches(golden.path(i), earlier.path(i), now.path(i)));
    }
    if (!golden.isObject() || !earlier.isObject()) {
      return golden.equals(earlier);
    }
    // Keys of a map may have had another notation, and then none of them is optional.
    boolean sameNames = now.isObject() && earlier.propertyNames().containsAll(now.propertyNames());
    return earlier.propertyNames().containsAll(golden.propertyNames())
        && earlier.propertyNames().stream()
            .allMatch(name ->
                golden.has(name)
                    ? matches(golden.path(name), earlier.path(name), now.path(name))
                    : sameNames && !now.has(name));
  }

  // ---- files

  private List<Path> files() {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".json")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ObjectNode parse(Path file) {
    try {
      if (mapper.readTree(Files.readAllBytes(file)) instanceof ObjectNode golden
          && golden.path("written").isObject()) {
        return golden;
      }
      throw damaged(file, "it has no object \"written\"");
    } catch (JacksonException e) {
      throw damaged(file, e.getOriginalMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static AssertionError damaged(Path file, String reason) {
    return new AssertionError(
        "%s is not a golden file (%s): restore it from version control".formatted(file, reason));
  }

  private void save(Path file, ObjectNode golden) {
    try {
      Files.createDirectories(directory);
      Files.writeString(file, mapper.writeValueAsString(golden) + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
