package dev.trimaran.cache.cluster.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The scripts that clients have added with {@code SCRIPT LOAD}. A script exists if it was loaded
 * after the last {@code SCRIPT FLUSH}, in whichever order the two changes arrive.
 */
public final class SharedScripts {

  private static final Arguments FLUSH = Arguments.of("SCRIPT", "FLUSH");

  private final RoutedEngine engine;

  /** The load time of each script, by its text in ISO 8859-1. All are later than the flush. */
  private final Map<String, Long> loadedMs = new LinkedHashMap<>();

  private long flushedMs;
  private Setting lastFailure = Setting.NONE;

  public SharedScripts(RoutedEngine engine) {
    this.engine = engine;
  }

  /** Returns the name of a change in a {@link SettingsMessage.Confirm}. */
  public static String subject(long timeMs) {
    return "script " + timeMs;
  }

  /** Returns why this node has rejected a change, or an empty string. */
  public String failure(String subject) {
    return subject.equals(subject(lastFailure.timeMs())) ? lastFailure.value() : "";
  }

  /**
   * Applies {@code SCRIPT LOAD} or {@code SCRIPT FLUSH}, unless a later change supersedes it.
   * Returns false if the engine rejects the script.
   */
  public boolean apply(long timeMs, Arguments request) {
    try {
      change(timeMs, request);
      return true;
    } catch (CommandException e) {
      lastFailure = new Setting(timeMs, e.text());
      return false;
    }
  }

  private void change(long timeMs, Arguments request) {
    if (timeMs <= flushedMs) {
      return;
    }
    if (request.text(1).equalsIgnoreCase("flush")) {
      flushedMs = timeMs;
      loadedMs.values().removeIf(loaded -> loaded <= timeMs);
      engine.apply(0, FLUSH);
      loadedMs.keySet().forEach(text -> engine.apply(0, load(text)));
      return;
    }
    String text = new String(request.copy(2), ISO_8859_1);
    if (timeMs > loadedMs.getOrDefault(text, 0L)) {
      engine.apply(0, request);
      loadedMs.put(text, timeMs);
    }
  }

  /** Passes the time and the request of every change that another node needs. */
  public void forEach(BiConsumer<Long, Arguments> changes) {
    if (flushedMs > 0) {
      changes.accept(flushedMs, FLUSH);
    }
    loadedMs.forEach((text, timeMs) -> changes.accept(timeMs, load(text)));
  }

  private static Arguments load(String text) {
    return Arguments.of(FLUSH.copy(0), "LOAD".getBytes(ISO_8859_1), text.getBytes(ISO_8859_1));
  }
}
