package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.settings.LocalSettings;
import dev.trimaran.cache.cluster.settings.LocalSettings.Scope;
import dev.trimaran.cache.cluster.settings.SharedScripts;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.Outcome;
import dev.trimaran.cache.core.model.Arguments;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands that change parameters, scripts, users or libraries on all nodes. A command
 * goes through up to three steps before its reply:
 *
 * <ol>
 *   <li>It runs on this node, which checks its arguments and the client's permissions.
 *   <li>What must be permanent is stored in the table. If that fails, users and libraries are
 *       reverted on this node.
 *   <li>Every reachable node confirms that it has applied the change.
 * </ol>
 */
final class SettingsCommands {

  /** The limit for all users and libraries together, because each table carries all of them. */
  private static final int MAX_DEFINITION_BYTES = 1 << 20;

  private final Router router;
  private final ClusterSettings settings;

  SettingsCommands(Router router, ClusterSettings settings) {
    this.router = router;
    this.settings = settings;
  }

  /** Runs a command, stages its reply, and returns what the reply must wait for, if anything. */
  PendingRequest.@Nullable Condition run(
      ConnectedClient client, CommandSpec spec, Arguments request) {
    boolean isScript = spec.name().startsWith("script|");
    SortedMap<String, String> before =
        isScript ? Collections.emptySortedMap() : router.routed.definitions();
    if (client.execute(spec, request) != Outcome.SUCCEEDED) {
      return null;
    }
    if (isScript) {
      long timeMs = shareScriptChange(request);
      return settings.exchange().confirm("", List.of(SharedScripts.subject(timeMs)));
    }
    if (client.redirects && savesPassword(spec)) {
      // On the cluster port, CONFIG SET has changed the password of this node only. At the next
      // start, the table's older password would replace the password in the file.
      SortedMap<String, String> changes = changes(before, Scope.CHANGES, "default"::equals);
      return changes.isEmpty() ? null : store(changes, before, "", List.of());
    }
    return switch (spec.name()) {
      case "config|set" -> setParameters(request, before);
      case "config|resetstat" -> settings.exchange().confirm("CONFIG RESETSTAT", List.of());
      case "config|rewrite" ->
          store(settings.parameters().toSave(), before, "CONFIG REWRITE", List.of());
      case "acl|save" -> store(changes(before, Scope.ALL_USERS), before, "ACL SAVE", List.of());
      case "acl|load" -> store(changes(before, Scope.ALL_USERS, _ -> true), before, "", List.of());
      case "acl|setuser", "acl|deluser" -> {
        int end = spec.name().equals("acl|setuser") ? 3 : request.count();
        List<String> names = IntStream.range(2, end).mapToObj(request::text).toList();
        yield store(changes(before, Scope.CHANGES, names::contains), before, "", List.of());
      }
      default -> store(changes(before, Scope.CHANGES), before, "", List.of());
    };
  }

  /**
   * Shares the scripts that a transaction is about to load. The transaction's reply does not wait
   * for the other nodes, but the scripts reach each node before any later request from this node.
   */
  void beforeExec(ConnectedClient client) {
    for (Arguments queued : router.routed.queued(client.client)) {
      if (queued.count() == 3
          && queued.text(0).equalsIgnoreCase("script")
          && queued.text(1).equalsIgnoreCase("load")) {
        shareScriptChange(queued);
      }
    }
  }

  /** Returns the time of the change. */
  private long shareScriptChange(Arguments request) {
    long timeMs = settings.nextTime();
    if (settings.scripts().apply(timeMs, request)) {
      settings.exchange().broadcast(timeMs, request);
    }
    return timeMs;
  }

  private PendingRequest.Condition setParameters(
      Arguments request, SortedMap<String, String> before) {
    List<String> names = new ArrayList<>();
    long timeMs = settings.nextTime();
    for (int i = 2; i < request.count(); i += 2) {
      String name = settings.parameters().changedHere(request.text(i), timeMs);
      names.add(name);
      String value = router.engine.settings().text(name);
      settings.exchange().broadcast(timeMs, Arguments.of("CONFIG", "SET", name, value));
    }
    SortedMap<String, String> changes =
        names.contains("requirepass") ? changes(before, Scope.PASSWORD) : new TreeMap<>();
    return store(changes, before, "", names);
  }

  private SortedMap<String, String> changes(SortedMap<String, String> before, Scope scope) {
    return settings.local().changesSince(before, scope, settings.nextTime());
  }

  private SortedMap<String, String> changes(
      SortedMap<String, String> before, Scope scope, Predicate<String> isNamed) {
    return changes(settings.local().baseline(before, isNamed), scope);
  }

  /** Returns whether a command writes the default user's password to a file. */
  static boolean savesPassword(CommandSpec spec) {
    return spec.name().equals("config|rewrite") || spec.name().equals("acl|save");
  }

  private PendingRequest.Condition store(
      SortedMap<String, String> changes,
      SortedMap<String, String> before,
      String command,
      List<String> parameters) {
    List<String> subjects = new ArrayList<>(parameters);
    subjects.addAll(changes.keySet());
    if (changes.isEmpty()) {
      return settings.exchange().confirm(command, subjects);
    }
    LocalSettings local = settings.local();
    long bytes = bytes(router.routed.definitions());
    if (bytes > MAX_DEFINITION_BYTES && bytes > bytes(before)) {
      local.undo(before, changes.keySet());
      return request -> {
        request.fail(ClusterErrors.TOO_MANY_DEFINITIONS);
        return true;
      };
    }
    return router.edits.define(
        changes,
        () -> settings.exchange().confirm(command, subjects),
        () -> local.undo(before, changes.keySet()));
  }

  private static long bytes(SortedMap<String, String> definitions) {
    return definitions.values().stream().mapToLong(String::length).sum();
  }
}
