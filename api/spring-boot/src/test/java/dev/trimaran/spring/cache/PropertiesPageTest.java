package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.DefaultValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Generates {@code docs/reference/spring-properties.md} from the metadata that IDEs read. */
class PropertiesPageTest {

  private static final Path PAGE = Path.of("../../docs/reference/spring-properties.md");
  private static final Path METADATA =
      Path.of("target/classes/META-INF/spring-configuration-metadata.json");
  private static final Path SOURCE =
      Path.of("src/main/java/dev/trimaran/spring/cache/CacheProperties.java");
  private static final String REGENERATE =
      ".ci/tests api/spring-boot PropertiesPageTest -Dpages.rewrite=true";

  private final StringBuilder page =
      new StringBuilder(
          """
          <!-- Generated from the starter's configuration metadata by: %s -->
          # Spring Boot properties

          This page lists the properties of the starter for [caching](../cache/spring.md),
          [coordination](../spring.md) and [event sourcing](../events/spring.md).
          """
              .formatted(REGENERATE));

  @Test
  void thePageMatchesTheMetadata() throws IOException {
    String section = "";
    for (JsonNode property : JsonMapper.shared().readTree(METADATA).get("properties")) {
      String name = property.get("name").asString();
      String prefix = name.substring(0, name.indexOf('.', "trimaran.".length()));
      if (!prefix.equals(section)) {
        section = prefix;
        page.append("\n## `" + prefix + "`\n\n")
            .append("| Property | Type | Default | Description |\n|---|---|---|---|\n");
      }
      if (name.equals("trimaran.cache.caches")) {
        addComponents(name + ".NAME", CacheProperties.One.class);
      } else {
        add(
            name,
            property.get("type").asString(),
            property.path("defaultValue").asString(""),
            property.get("description").asString());
      }
    }
    if (Boolean.getBoolean("pages.rewrite")) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE).as("the page is stale; run %s", REGENERATE).hasContent(page.toString());
  }

  /** The metadata does not describe the values of a map, so this reads their Javadoc. */
  private void addComponents(String prefix, Class<?> record) throws IOException {
    String source = Files.readString(SOURCE).replaceAll("\\s+\\* {5}", " ");
    int end = source.indexOf("record " + record.getSimpleName() + "(");
    String comment = source.substring(source.lastIndexOf("/**", end), end);
    RecordComponent[] components = record.getRecordComponents();
    for (int i = 0; i < components.length; i++) {
      String field = components[i].getName();
      Class<?> type = components[i].getType();
      String name = prefix + "." + field.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
      Matcher description = Pattern.compile("@param " + field + " (.*)").matcher(comment);
      assertThat(description.find()).as("the Javadoc of %s", name).isTrue();
      DefaultValue value =
          record.getDeclaredConstructors()[0].getParameters()[i].getAnnotation(DefaultValue.class);
      if (type.isRecord()) {
        addComponents(name, type);
      } else {
        add(name, type.getName(), value == null ? "" : value.value()[0], description.group(1));
      }
    }
  }

  private void add(String name, String type, String value, String description) {
    String simpleType = type.replaceAll("[a-z]+\\.", "").replace("boolean", "Boolean");
    page.append(
        "| `%s` | `%s` | %s | %s |\n"
            .formatted(name, simpleType, value.isEmpty() ? "" : "`" + value + "`", description));
  }
}
