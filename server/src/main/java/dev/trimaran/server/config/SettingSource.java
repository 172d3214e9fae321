package dev.trimaran.server.config;

/** The source of a setting's value. */
public sealed interface SettingSource {

  record Flag(String name) implements SettingSource {
    @Override
    public String toString() {
      return "flag --" + name;
    }
  }

  record Environment(String variable) implements SettingSource {
    @Override
    public String toString() {
      return "environment " + variable;
    }
  }

  record File(String path) implements SettingSource {
    @Override
    public String toString() {
      return "file " + path;
    }
  }

  record Default() implements SettingSource {
    @Override
    public String toString() {
      return "default";
    }
  }
}
