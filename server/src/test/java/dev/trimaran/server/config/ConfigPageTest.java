package dev.trimaran.server.config;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/reference/configuration.md} from the settings and their help texts. */
class ConfigPageTest {

  private static final Path PAGE = Path.of("../docs/reference/configuration.md");
  private static final String REGENERATE = ".ci/tests server ConfigPageTest -Dpages.rewrite=true";

  @Test
  void thePageMatchesTheSettings() throws IOException {
    String page = settings() + etcdFlags();
    if (Boolean.getBoolean("pages.rewrite")) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE).as("the page is stale; run %s", REGENERATE).hasContent(page);
  }

  private static String settings() {
    Map<String, StringBuilder> sections = new LinkedHashMap<>();
    for (Setting setting : Setting.values()) {
      String section = setting.key().substring(0, setting.key().indexOf('.'));
      StringBuilder rows = sections.computeIfAbsent(section, name -> table("## `[" + name + "]`"));
      if (setting == Setting.CACHE_SHARDS) {
        rows.append(table("### Cache cluster"));
      }
      rows.append(row(setting));
    }
    String index =
        sections.keySet().stream()
            .map(name -> "[%1$s](#%1$s)".formatted(name))
            .collect(joining(", "));
    return """
    <!-- Generated from Setting.java and help.txt by: %s -->
    # Server configuration

    This page lists the settings of `trimaran server` by their section in the configuration file.
    [Running the server](server.md) explains how to set them.

    Sections: %s.
    %s\
    """
        .formatted(REGENERATE, index, String.join("", sections.values()));
  }

  private static StringBuilder table(String heading) {
    return new StringBuilder(
        "\n" + heading + "\n\n| Key and flag | Default | Description |\n|---|---|---|\n");
  }

  private static String row(Setting setting) {
    String flag =
        setting.isSecret()
            ? "`"
                + Setting.variable("TRIMARAN_", setting.flag())
                + "` ([secret](server.md#secrets))"
            : "`--" + setting.flag() + "`";
    String value = setting.defaultValue().isEmpty() ? "" : "`" + setting.defaultValue() + "`";
    return "| `%s`<br>%s | %s | %s |\n"
        .formatted(setting.key(), flag, value, markdown(setting.description()));
  }

  private static String etcdFlags() {
    List<String> rows = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    List<String> rejected = new ArrayList<>();
    Dialect.ETCD
        .flags()
        .forEach((name, kind) -> {
          String flag = "`--" + name + "`";
          switch (kind) {
            case FlagKind.SettingFlag(Setting setting) -> {
              String value = Dialect.ETCD.defaults().get(setting);
              String note = value == null ? "" : ", with the default `" + value + "`";
              rows.add("| %s | `%s`%s |".formatted(flag, setting.key(), note));
            }
            case FlagKind.Translated translated ->
                rows.add("| %s | %s |".formatted(flag, markdown(translated.description())));
            case FlagKind.Ignored _ -> ignored.add(flag);
            case FlagKind.Unsupported _ -> rejected.add(flag);
            case FlagKind.ConfigFileFlag _ -> throw new AssertionError(flag);
          }
        });
    return """

    ## Running in place of etcd

    | Flag of [`trimaran etcd`](cli.md#etcd) | Setting or meaning |
    |---|---|
    %s

    Rejected unless they have etcd's default value: %s.

    Ignored with a warning: %s.
    """
        .formatted(
            String.join("\n", rows), String.join(", ", rejected), String.join(", ", ignored));
  }

  /** Formats quoted values, flags and URL schemes as code. */
  private static String markdown(String help) {
    return help.replaceAll("(?<!\\w)'([^']+)'|(--[a-z-]+|https?://)", "`$1$2`");
  }
}
