package dev.trimaran.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The help text of each setting. The resource {@code help.txt} has one paragraph per setting, whose
 * first line is the setting's key.
 */
final class SettingHelp {

  private static final Map<String, String> TEXTS = read();

  private SettingHelp() {}

  static String of(Setting setting) {
    return Objects.requireNonNull(TEXTS.get(setting.key()), "help.txt lacks " + setting.key());
  }

  private static Map<String, String> read() {
    try (InputStream in =
        Objects.requireNonNull(SettingHelp.class.getResourceAsStream("help.txt"))) {
      Map<String, String> texts = new HashMap<>();
      for (String paragraph : new String(in.readAllBytes(), UTF_8).split("\\R\\R", -1)) {
        String[] keyAndText = paragraph.strip().split("\\s+", 2);
        texts.put(keyAndText[0], keyAndText[1].replaceAll("\\s+", " "));
      }
      return texts;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
