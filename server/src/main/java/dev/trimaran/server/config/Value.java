package dev.trimaran.server.config;

/**
 * The unparsed value of a setting, and its source.
 *
 * @param text the value as it was given
 * @param origin the source with the highest precedence that provided a value
 */
public record Value(String text, SettingSource origin) {

  /** Returns the flag or variable that provided the value, for use in messages. */
  String sourceName() {
    return switch (origin) {
      case SettingSource.Flag flag -> "--" + flag.name();
      case SettingSource.Environment variable -> variable.variable();
      case SettingSource.File _ -> origin.toString();
      case SettingSource.Default _ -> origin.toString();
    };
  }
}
