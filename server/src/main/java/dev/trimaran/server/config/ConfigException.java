package dev.trimaran.server.config;

/**
 * Thrown if the configuration is invalid. The message names the setting, the problem and the
 * remedy.
 */
public final class ConfigException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public ConfigException(String message) {
    super(message, null, false, false);
  }
}
