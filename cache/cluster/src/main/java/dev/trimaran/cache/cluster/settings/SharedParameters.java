package dev.trimaran.cache.cluster.settings;

import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.EngineAccess;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parameters that clients have changed with {@code CONFIG SET} on the plain port of any node.
 * On each node, the newer of that change and the last change of the node's own configuration wins.
 *
 * <p>{@code requirepass} is listed so that {@code CONFIG GET} can report it, but it is never
 * applied or saved here; see {@link Passwords}.
 */
public final class SharedParameters {

  private final EngineAccess access;
  private final Settings settings;
  private final Notices notices;
  private final SortedMap<String, Setting> latest = new TreeMap<>();

  /** The entries of {@link #latest} that have been applied or overridden. */
  private final Map<String, Setting> handled = new HashMap<>();

  private final Map<String, String> failures = new HashMap<>();

  public SharedParameters(CacheEngine engine, Notices notices) {
    access = new EngineAccess(engine);
    this.notices = notices;
    settings = engine.settings();
  }

  public SortedMap<String, Setting> all() {
    return Collections.unmodifiableSortedMap(latest);
  }

  /** Returns why this node has rejected the latest value of a parameter, or an empty string. */
  public String failure(String name) {
    return failures.getOrDefault(name, "");
  }

  /** Records a change that a client has just made on this node. Returns the canonical name. */
  public String changedHere(String nameOrAlias, long timeMs) {
    String name = settings.canonicalName(nameOrAlias);
    Setting setting = new Setting(timeMs, settings.text(name));
    latest.put(name, setting);
    handled.put(name, setting);
    failures.remove(name);
    return name;
  }

  /** Records a change that was made elsewhere. It takes effect with the next {@link #apply}. */
  public void offer(String nameOrAlias, Setting setting) {
    String name =
        settings.contains(nameOrAlias) ? settings.canonicalName(nameOrAlias) : nameOrAlias;
    latest.merge(name, setting, (known, offered) -> offered.isNewerThan(known) ? offered : known);
  }

  /** Returns the change of the table that saves all parameters ({@code CONFIG REWRITE}). */
  public SortedMap<String, String> toSave() {
    SortedMap<String, Setting> saved = new TreeMap<>(latest);
    saved.remove(Passwords.PARAMETER);
    return new TreeMap<>(Map.of(StoredSettings.SAVED, StoredSettings.encode(saved)));
  }

  /** Applies the changes that are new, unless this node's configuration has changed since. */
  void apply(Map<String, Setting> configuration) {
    latest.forEach((name, setting) -> {
      if (name.equals(Passwords.PARAMETER) || setting.equals(handled.put(name, setting))) {
        return;
      }
      failures.remove(name);
      Setting configured = configuration.get(name);
      boolean differs = configured != null && !configured.value().equals(setting.value());
      if (configured != null && configured.timeMs() > setting.timeMs()) {
        if (differs) {
          notices.info(
              "%s is '%s': this node's configuration was changed after CONFIG SET chose '%s'"
                  .formatted(name, configured.value(), setting.value()));
        }
      } else if (set(name, setting.value()) && differs) {
        notices.info(
            "%s is '%s': CONFIG SET is newer than this node's configuration and overrides it"
                .formatted(name, setting.value()));
      }
    });
  }

  /** Lets a changed configuration override the value that this node's own file has restored. */
  void restoreConfigured(String name, String value) {
    if (settings.forgetChange(name) && set(name, value)) {
      settings.forgetChange(name);
      notices.info(
          "%s is '%s': this node's configuration was changed after CONFIG REWRITE"
              .formatted(name, value));
      try {
        access.run(Arguments.of("CONFIG", "REWRITE"));
      } catch (CommandException e) {
        notices.warn("the saved " + name + " will return at the next restart: " + e.text());
      }
    }
  }

  private boolean set(String name, String value) {
    try {
      access.run(Arguments.of("CONFIG", "SET", name, value));
      return true;
    } catch (CommandException e) {
      failures.put(name, e.text());
      notices.warn("this node cannot apply the cluster's value of " + name + ": " + e.text());
      return false;
    }
  }
}
