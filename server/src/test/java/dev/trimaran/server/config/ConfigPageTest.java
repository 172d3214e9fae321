package dev.trimaran.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/configuration.md} has every setting, with its flag and its default. */
class ConfigPageTest {

  private static final Path PAGE = Path.of("../docs/reference/configuration.md");

  /** A key in the first cell of a table. */
  private static final Pattern KEY = Pattern.compile("(?<=`)[a-z]+\\.[a-z-]+(?=`)");

  private static List<String> rows() throws IOException {
    return Files.readAllLines(PAGE).stream().filter(line -> line.startsWith("| `")).toList();
  }

  private static String firstCell(String row) {
    return row.substring(0, row.indexOf('|', 1));
  }

  /** The page says once that the flag of {@code cache.save} is {@code --cache-save}. */
  private static String flag(Setting setting) {
    boolean follows = setting.key().matches("(cache|events)\\..*");
    return follows && setting.flag().equals(setting.key().replace('.', '-'))
        ? ""
        : "`--" + setting.flag() + "`";
  }

  private static String fallback(Setting setting) {
    return setting.defaultValue().isEmpty() ? "" : "`" + setting.defaultValue() + "`";
  }

  @Test
  void everySettingHasItsRow() throws IOException {
    List<String> rows = rows();
    for (Setting setting : Setting.values()) {
      assertThat(rows)
          .as("%s, %s, %s", setting.key(), flag(setting), fallback(setting))
          .anyMatch(row ->
              firstCell(row).contains("`" + setting.key() + "`")
                  && row.contains(flag(setting))
                  && row.contains(fallback(setting)));
    }
  }

  @Test
  void everyRowHasASetting() throws IOException {
    List<String> keys = Arrays.stream(Setting.values()).map(Setting::key).toList();
    List<String> named =
        rows().stream()
            .flatMap(row -> KEY.matcher(firstCell(row)).results())
            .map(found -> found.group())
            .toList();
    assertThat(named).isNotEmpty().isSubsetOf(keys);
  }
}
