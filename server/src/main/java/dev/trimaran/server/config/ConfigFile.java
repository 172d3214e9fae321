package dev.trimaran.server.config;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.base.file.TextInput;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * Reads a configuration file. The file is parsed as JSON if its name ends in {@code .json}, and as
 * TOML otherwise.
 */
final class ConfigFile {

  private static final ObjectMapper TOML = new TomlMapper();
  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private ConfigFile() {}

  static Map<Setting, Value> read(String path) {
    boolean isJson = path.toLowerCase(Locale.ROOT).endsWith(".json");
    JsonNode root;
    try {
      root = (isJson ? JSON : TOML).readTree(TextInput.read(HomePaths.of(path)));
    } catch (IOException e) {
      throw new ConfigException("cannot read the configuration file: " + e.getMessage());
    } catch (JacksonException e) {
      throw new ConfigException(
          "the file %s is not well-formed%s: %s; expected %s"
              .formatted(
                  path,
                  describeLocation(e.getLocation()),
                  e.getOriginalMessage(),
                  isJson ? "JSON" : "TOML, with strings in quotes: key = \"text\""));
    }
    if (!root.isObject()) {
      throw new ConfigException(
          "the file %s must contain an object that maps setting names to values".formatted(path));
    }
    Map<Setting, Value> values = new EnumMap<>(Setting.class);
    collect(path, "", root, values);
    return values;
  }

  private static String describeLocation(@Nullable TokenStreamLocation location) {
    return location == null || location.getLineNr() < 1
        ? ""
        : " in line " + location.getLineNr() + ", column " + location.getColumnNr();
  }

  private static void collect(
      String path, String prefix, JsonNode node, Map<Setting, Value> values) {
    for (var property : node.properties()) {
      String key = prefix + property.getKey();
      JsonNode value = property.getValue();
      if (value.isObject()) {
        collect(path, key + ".", value, values);
      } else {
        Setting setting = requireKnownKey(path, key);
        String text = text(path, key, value);
        if (setting == Setting.CACHE_SHARDS && text.isBlank()) {
          throw new ConfigException(
              "%s in %s is empty; give 1 or 256, or remove the line for a standalone cache"
                  .formatted(key, path));
        }
        setting.putOnce(values, new Value(text, new SettingSource.File(path)));
      }
    }
  }

  private static Setting requireKnownKey(String path, String key) {
    return Setting.ofKey(key)
        .orElseThrow(() ->
            new ConfigException(
                "unknown key %s in %s; did you mean %s?"
                    .formatted(key, path, Setting.nearestKey(key))));
  }

  private static String text(String path, String key, JsonNode value) {
    if (!value.isArray()) {
      return value.asString();
    }
    if (value.valueStream().anyMatch(JsonNode::isContainer)) {
      throw new ConfigException("%s in %s must be a list of strings".formatted(key, path));
    }
    return value.valueStream().map(JsonNode::asString).collect(Collectors.joining(","));
  }
}
