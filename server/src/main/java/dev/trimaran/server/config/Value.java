package dev.trimaran.server.config;

/**
 * The unparsed value of a setting, and its source.
 *
 * @param text the value as it was given
 * @param origin the source with the highest precedence that provided a value
 */
public record Value(String text, SettingSource origin) {}
