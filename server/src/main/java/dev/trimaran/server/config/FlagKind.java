package dev.trimaran.server.config;

/** The meaning of a flag in a {@link Dialect}. */
sealed interface FlagKind {

  /** A flag that sets the value of a setting. */
  record SettingFlag(Setting setting) implements FlagKind {}

  /**
   * A flag of etcd that {@link EtcdOptions} translates into settings.
   *
   * @param topic a setting under whose heading the help lists the flag
   */
  record Translated(Setting topic, boolean isSwitch, String description) implements FlagKind {}

  /** The flag that names the configuration file. */
  record ConfigFileFlag() implements FlagKind {}

  /** A flag that is accepted with a warning, and has no effect. */
  record Ignored(boolean isSwitch) implements FlagKind {}

  /**
   * A flag for an unsupported feature. The flag is accepted only with the one value that describes
   * Trimaran's behavior, such as {@code --proxy=off}.
   *
   * @param acceptedValue the only value that is accepted
   */
  record Unsupported(boolean isSwitch, String acceptedValue) implements FlagKind {}

  default boolean takesNoValue() {
    return switch (this) {
      case SettingFlag sets -> sets.setting().isSwitch();
      case Translated translated -> translated.isSwitch();
      case ConfigFileFlag _ -> false;
      case Ignored ignored -> ignored.isSwitch();
      case Unsupported unsupported -> unsupported.isSwitch();
    };
  }
}
