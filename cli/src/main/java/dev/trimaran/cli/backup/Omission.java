package dev.trimaran.cli.backup;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Data that a backup does not contain. Every report of a backup or verification lists it. */
public enum Omission {
  STORE("the key-value store"),
  EVENTS("the event store"),
  CACHE("the cache, which trimaran backup --cache includes"),
  CACHE_SETTINGS("the cache's ACL users and configuration"),
  KEYS(
      "the encryption keys; any encrypted personal data needs the file of --keys-to and the master key");

  /** The omissions of {@code trimaran stream backup}. */
  public static final List<Omission> OF_EVENT_LOG = List.of(STORE, CACHE, KEYS);

  private final String text;

  Omission(String text) {
    this.text = text;
  }

  /** Adds omissions to a command's data, and returns the text to append to its output. */
  public static String report(List<Omission> omitted, Map<String, Object> data) {
    data.put(
        "omitted", omitted.stream().map(each -> each.name().toLowerCase(Locale.ROOT)).toList());
    return omitted.stream().map(each -> "\nnot included: " + each.text).collect(joining());
  }
}
