package dev.trimaran.events.toolkit.process.checkpoint;

import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.worker.core.Checkpoint;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.MissedPrefix;
import dev.trimaran.events.toolkit.worker.core.Obstacle;
import dev.trimaran.events.toolkit.worker.core.Scope;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.Versions;
import dev.trimaran.events.toolkit.worker.core.Waiting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a checkpoint that lets instances with different definitions take turns. A checkpoint
 * of release 0.5.0 lacks this part. See the module's {@code FORMATS.md}.
 *
 * @param versions see {@link Versions}
 * @param unreadableEvents for each key that is a stream, the time after which deadlines wait
 * @param unreadableStates the processes that are stuck because a call could not read its data
 * @param settled for processes that are catching up, a position before which their steps are
 *     finished
 * @param waiting set if the followed types are listed as missed only because of waiting events
 */
public record Deployment(
    Map<String, Integer> versions,
    Map<String, Long> unreadableEvents,
    List<String> unreadableStates,
    Map<String, Long> settled,
    @Nullable Waiting waiting,
    List<SharedScope> scopes,
    Map<String, MissedPrefix> prefixes) {

  /** Types that were dropped together have the same scope, which can list a thousand keys. */
  record SharedScope(List<String> types, Scope scope) {}

  /**
   * Describes a checkpoint, given the coverage that is stored with it and the backlogs of its
   * processes.
   */
  public static Deployment of(
      Versions versions,
      Checkpoint checkpoint,
      Coverage stored,
      List<StoredBacklog> backlogs,
      Map<String, Long> settled) {
    Map<String, Long> events = new TreeMap<>();
    List<String> states = new ArrayList<>();
    for (StoredBacklog backlog : backlogs) {
      switch (backlog.obstacle()) {
        case Obstacle.UnreadableEvent(long holdsAfterUs) -> events.put(backlog.key(), holdsAfterUs);
        case Obstacle.UnreadableState() -> states.add(backlog.key());
        case Obstacle.None() -> {}
        case Obstacle.FailedCall() -> {}
      }
    }
    Map<String, MissedPrefix> prefixes = new TreeMap<>();
    checkpoint.backlogs().stream()
        .filter(each -> each.position() < each.prefix().end())
        .forEach(each -> prefixes.put(each.key(), each.prefix()));
    Map<Scope, List<String>> types = new LinkedHashMap<>();
    stored
        .scopes()
        .forEach((type, scope) -> types.computeIfAbsent(scope, _ -> new ArrayList<>()).add(type));
    return new Deployment(
        versions.byType(),
        events,
        states,
        settled,
        checkpoint.coverage().isReplaying() ? null : checkpoint.waiting(),
        types.entrySet().stream()
            .map(each -> new SharedScope(each.getValue(), each.getKey()))
            .toList(),
        prefixes);
  }

  Map<String, Scope> scopesByType() {
    Map<String, Scope> byType = new TreeMap<>();
    scopes.forEach(shared -> shared.types().forEach(type -> byType.put(type, shared.scope())));
    return byType;
  }

  /** A settled process may have had a running call, so a new holder must resume it first. */
  Obstacle obstacle(String key) {
    Long holdsAfterUs = unreadableEvents.get(key);
    if (holdsAfterUs != null) {
      return new Obstacle.UnreadableEvent(holdsAfterUs);
    }
    return unreadableStates.contains(key)
        ? new Obstacle.UnreadableState()
        : new Obstacle.FailedCall();
  }

  /** An earlier release records the exception's class only at the start of the reason. */
  static Obstacle obstacleOfEarlierRelease(StoredStuck stuck, String input) {
    if (stuck.key().startsWith(StoredStuck.STREAM_PREFIX) && input.isEmpty()) {
      return new Obstacle.UnreadableEvent(Settings.NEVER);
    }
    return stuck.reason().startsWith(SerializationException.class.getName())
        ? new Obstacle.UnreadableState()
        : new Obstacle.FailedCall();
  }

  /** Returns the part that stays true when the checkpoint and the given keys move back. */
  Deployment fallBack(long position, Set<String> resumed) {
    Map<String, Long> events = new TreeMap<>(unreadableEvents);
    resumed.stream()
        .filter(key -> key.startsWith(StoredStuck.STREAM_PREFIX))
        .forEach(key -> events.putIfAbsent(key, Settings.NEVER));
    List<SharedScope> widened =
        scopes.stream()
            .map(each -> new SharedScope(each.types(), each.scope().widen(position)))
            .toList();
    return new Deployment(versions, events, unreadableStates, Map.of(), null, widened, prefixes);
  }
}
