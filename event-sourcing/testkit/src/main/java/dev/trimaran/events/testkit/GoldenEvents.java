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
 * A golden-file test that verifies that every version of every event can still be read. The
 * application keeps one file per event type and version, such as {@code Opened.2.json}. Each file
 * contains two things: the event's JSON as that version wrote it, and the result of upcasting
 * (converting) the event to the current version. The original JSON must never change. The upcast
 * result may change, and the change then shows up in code review.
 *
 * <pre>{@code
 * GoldenEvents.in(Path.of("src/test/resources/events"), events)
 *     .check(new Opened("ada", "EUR"), new Deposited(50));
 * }</pre>
 *
 * <p>Files that were written with an earlier Trimaran release still pass the test, even if that
 * release used a different JSON notation for some values.
 *
 * <p>Run the test with {@code -Dgolden.write=true} to create missing files and update the upcast
 * results.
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

  /**
   * Creates a test that uses the golden files in a directory. A relative path is resolved against
   * the working directory, which is normally the directory of the module under test.
   */
  public static GoldenEvents in(Path directory, JsonEvents events) {
    return new GoldenEvents(directory, events, Boolean.getBoolean(WRITE));
  }

  /** Sets whether files are written, overriding the system property. */
  public GoldenEvents writing(boolean files) {
    return new GoldenEvents(directory, events, files);
  }

  /**
   * Checks that every golden file can still be read. Also serializes each sample event, and checks
   * that the JSON matches the golden file for the current version of the sample's type.
   *
   * @param samples one event of each current type
   * @throws AssertionError if there are differences; the message lists all of them
   */
  public void check(Object... samples) {
    List<String> problems = new ArrayList<>();
    for (Object sample : samples) {
      checkSample(sample, problems);
    }
    for (Path file : files()) {
      checkFile(file, problems);
    }
    if (!problems.isEmpty()) {
      throw new AssertionError(String.join("\n", problems));
    }
  }

  /**
   * Checks that a sample event serializes to the JSON in the golden file for its type and version.
   */
  private void checkSample(Object sample, List<String> problems) {
    VersionedEvent written = events.toJson(sample);
    Path file = directory.resolve(written.type() + "." + written.version() + ".json");
    JsonNode data = mapper.readTree(mapper.writeValueAsBytes(written.data()));
    if (Files.exists(file)) {
      JsonNode golden = parse(file).path("written");
      if (!golden.equals(data)
          && !matchesEarlier(golden, data, oldMapper -> oldMapper.valueToTree(sample))
          && !matchesEarlier(
              golden, data, oldMapper -> events.with(oldMapper).toJson(sample).data())) {
        problems.add(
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
      problems.add(
          "%s is missing: run this test once with -D%s=true and commit the file"
              .formatted(file.getFileName(), WRITE));
    }
  }

  /** Checks that an old event still upcasts to the result recorded in its file. */
  private void checkFile(Path file, List<String> problems) {
    ObjectNode golden = parse(file);
    JsonNode upcast;
    try {
      upcast = upcast(mapper, file, golden);
    } catch (RuntimeException e) {
      problems.add("%s can no longer be read: %s".formatted(file.getFileName(), e.getMessage()));
      return;
    }
    if (!upcast.equals(golden.get("today"))
        && !matchesEarlier(
            golden.path("today"), upcast, oldMapper -> upcast(oldMapper, file, golden))) {
      if (write) {
        golden.set("today", upcast);
        save(file, golden);
      } else {
        problems.add(
            "%s: this event is read as %s, but %s was expected: fix the upcasters, or run with -D%s=true"
                    .formatted(file.getFileName(), upcast, golden.get("today"), WRITE)
                + " and review the difference");
      }
    }
  }

  /** Upcasts the event in a file and returns the result as JSON, using the given mapper. */
  private JsonNode upcast(JsonMapper json, Path file, ObjectNode golden) {
    Matcher name = FILE_NAME.matcher(file.getFileName().toString());
    if (!name.matches()) {
      throw new IllegalArgumentException("a golden file must be named TYPE.VERSION.json");
    }
    // Parse a fresh copy, because an upcaster may modify the data in place.
    var data = (ObjectNode) json.readTree(mapper.writeValueAsBytes(golden.path("written")));
    var written = new VersionedEvent(name.group(1), Integer.parseInt(name.group(2)), data);
    var upcast = json.createArrayNode();
    for (Object value : events.with(json).fromJson(written)) {
      upcast.addObject().set(value.getClass().getSimpleName(), json.valueToTree(value));
    }
    // Serialize the tree and parse it again, because the expected tree was parsed from a file.
    // Otherwise equal numbers such as 1 and 1L would have unequal JSON nodes.
    return json.readTree(json.writeValueAsBytes(upcast));
  }

  // ---- files of earlier releases

  /**
   * Returns whether an earlier release would have written the file's content.
   *
   * @param current the same value in the notation of this release
   */
  private boolean matchesEarlier(
      JsonNode golden, JsonNode current, Function<JsonMapper, JsonNode> writer) {
    for (JsonMapper oldMapper : EarlierMappers.of(events.mapper())) {
      try {
        JsonNode saved = oldMapper.readTree(oldMapper.writeValueAsBytes(writer.apply(oldMapper)));
        if (matches(golden, mapper.readTree(oldMapper.writeValueAsBytes(saved)), current)) {
          return true;
        }
      } catch (RuntimeException e) {
        // That release could not convert this value, so it cannot have written the file.
      }
    }
    return false;
  }

  /**
   * Returns whether the file's JSON equals the JSON that an earlier release would write for the
   * same value. Earlier releases wrote an extra field for each getter of a record. The file may
   * lack such a field, because the getter may have been added after the file was written.
   */
  private static boolean matches(JsonNode golden, JsonNode earlier, JsonNode current) {
    if (golden.isArray() && earlier.isArray() && golden.size() == earlier.size()) {
      return IntStream.range(0, golden.size())
          .allMatch(i -> matches(golden.path(i), earlier.path(i), current.path(i)));
    }
    if (!golden.isObject() || !earlier.isObject()) {
      return golden.equals(earlier);
    }
    // A field may be absent from the file only if it comes from a getter. If the current JSON has
    // names that the earlier JSON lacks, this object is a map whose key notation has changed. A map
    // has no getter fields, so the file must contain every field.
    boolean sameNames =
        current.isObject() && earlier.propertyNames().containsAll(current.propertyNames());
    return earlier.propertyNames().containsAll(golden.propertyNames())
        && earlier.propertyNames().stream()
            .allMatch(name ->
                golden.has(name)
                    ? matches(golden.path(name), earlier.path(name), current.path(name))
                    : sameNames && !current.has(name));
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
