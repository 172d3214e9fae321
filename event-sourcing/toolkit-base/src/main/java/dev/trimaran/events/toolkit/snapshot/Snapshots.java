package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.HiddenTypes;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Specifies which state types are snapshotted, and how often.
 *
 * <pre>{@code
 * store.keeping(Snapshots.of(Account.class, SnapshotPolicy.everyEvents(100)))
 * }</pre>
 *
 * <p>While its events exist, a snapshot is ignored if it is corrupt or erased, if the state's
 * fields have changed, or if its events have other renames, upcasters or removals. A snapshot from
 * before the deletion of its stream is ignored too. No snapshot is taken of a state that is built
 * from a query, or that combines the data of more than 32 data subjects.
 *
 * <p>Once a stream has lost its first events, their snapshot is the only copy. If it cannot be
 * used, reading the state throws {@link UnusableSnapshotException}; see {@link #recovering}. When
 * you truncate a stream, keep the last event that the snapshot includes. Without that event, only
 * the stream's metadata shows that the stream was not deleted, and an edit of the metadata can
 * remove that evidence.
 *
 * <p>The same exception is thrown if events after the snapshot are gone too, or if the stream has
 * no snapshot; see {@link #replayingRemainingEvents}.
 *
 * <p>A state that contains classes other than records, enums and JDK types stores all their fields,
 * except transient ones. Its snapshots from release 0.7.0 or earlier are used only if they are the
 * only copy, and have exactly those fields.
 *
 * <p>A snapshot of another schema is found by a query, which needs permission to read all events.
 * If a release before 0.6.0 saved it, it is found only if its schema has one of the three previous
 * snapshot versions, or occurs among the eight snapshots on either side of the stream's first
 * remaining event.
 *
 * <p>A state that exceeds the size limit of an event gets a warning instead of a snapshot. In a
 * transaction, only a command that appends events saves one. Queries and projections do not use
 * snapshots, and neither does {@code stateAt}, unless the stream is truncated.
 *
 * <p>The application must be allowed to read and write two more streams, which must not be deleted
 * or limited while their stream exists. {@code snapshot-ids-STREAM} indexes command IDs, with about
 * 200 bytes for each event of a command that has an ID. {@code snapshot-keys-STREAM} holds the keys
 * of snapshots with several data subjects; erasing any of the subjects erases such a snapshot.
 */
public final class Snapshots {

  /** No snapshots. */
  public static final Snapshots NONE = new Snapshots(List.of(), List.of(), Set.of());

  private static final int MAX_WARNINGS = 100;
  private static final int EARLIER_VERSIONS = 3;

  /**
   * The snapshot settings for one state type. Snapshots are stored in streams, and a <em>key</em>
   * is the part of such a stream's name that identifies the state type and its schema.
   *
   * @param key the key of snapshots written with the current schema and JSON mapper
   * @param knownKeys all keys of this snapshot version and of the previous ones
   * @param readableKeys all keys of this snapshot version
   * @param unverifiedKeys the keys whose hash does not describe all fields of the state
   */
  record TypeSettings(
      Class<?> type,
      String key,
      List<String> knownKeys,
      Set<String> readableKeys,
      Set<String> unverifiedKeys,
      SnapshotPolicy policy) {}

  private record Recovery(
      Class<?> type, Function<UnusableSnapshot, ? extends Optional<?>> function) {}

  private final List<TypeSettings> kinds;
  private final List<Recovery> recoveries;
  private final Set<Class<?>> replayed;

  /** The logged warnings. They are kept here because each transaction has a store of its own. */
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();

  private Snapshots(List<TypeSettings> kinds, List<Recovery> recoveries, Set<Class<?>> replayed) {
    this.kinds = List.copyOf(kinds);
    this.recoveries = List.copyOf(recoveries);
    this.replayed = Set.copyOf(replayed);
  }

  /** Enables snapshots for a state type, which is a record, a class or a sealed type. */
  public static Snapshots of(Class<?> state, SnapshotPolicy policy) {
    return NONE.and(state, policy, 1);
  }

  /**
   * Returns a copy that also enables snapshots for a state type. If the type already has settings,
   * the new policy and version replace them.
   *
   * @param version a number to increment whenever the decider's {@code evolve} function changes, so
   *     that old snapshots are ignored. A change to the state's fields invalidates old snapshots
   *     automatically
   */
  public Snapshots and(Class<?> state, SnapshotPolicy policy, int version) {
    List<String> keys = keysOf(state, version);
    List<String> known = new ArrayList<>();
    long oldest = Math.min(version, Math.max(1, (long) version - EARLIER_VERSIONS));
    for (long each = version; each >= oldest; each--) {
      known.addAll(keysOf(state, (int) each));
    }
    Set<String> unverified = new HashSet<>();
    if (!StateSchema.hash(state, version).equals(StateSchema.formerHash(state, version))) {
      unverified.addAll(keys.subList(StateSchema.isOpen(state) ? 0 : 1, keys.size()));
    }
    return and(
        new TypeSettings(state, keys.getFirst(), known, Set.copyOf(keys), unverified, policy));
  }

  /** Returns the current key, followed by the keys that earlier releases used. */
  private static List<String> keysOf(Class<?> state, int version) {
    String name = state.getSimpleName() + ".";
    String suffix = PlainJson.wasExact(state) ? "" : "." + PlainJson.VERSION;
    String former = name + StateSchema.formerHash(state, version);
    return Stream.of(name + StateSchema.hash(state, version) + suffix, former + suffix, former)
        .distinct()
        .toList();
  }

  /**
   * Returns a copy that accepts or converts a snapshot that is the only copy of its events, and
   * cannot be used as it is.
   *
   * <pre>{@code
   * snapshots.recovering(Balance.class, old ->
   *     old.reason() == Reason.CONVERSIONS && old.version("Deposited") == 1
   *         ? Optional.of(new Balance(100 * old.as(Balance.class).amount()))
   *         : Optional.empty())
   * }</pre>
   *
   * <p>The function runs on each read until the next snapshot is saved, so it must not have side
   * effects. The original snapshot stays in the log. Several functions for one state type are tried
   * in reverse order of their declaration.
   *
   * @param recovery returns the state before {@link UnusableSnapshot#nextRevision}, or an empty
   *     result for a snapshot that it does not recognize. It also receives the snapshots that later
   *     changes make unusable, so check the reason, and the version or schema
   */
  public <S> Snapshots recovering(
      Class<S> state, Function<UnusableSnapshot, Optional<S>> recovery) {
    return and(new Snapshots(List.of(), List.of(new Recovery(state, recovery)), Set.of()));
  }

  /**
   * Returns a copy that builds a state from the remaining events of a truncated stream if it has no
   * snapshot that can be used or {@linkplain #recovering recovered}. Declare this if truncated
   * streams begin with a summary event, or if only recent events matter.
   */
  public Snapshots replayingRemainingEvents(Class<?> state) {
    return and(new Snapshots(List.of(), List.of(), Set.of(state)));
  }

  /** Returns a copy that also has all settings of another instance, which take precedence. */
  public Snapshots and(Snapshots other) {
    List<Recovery> allRecoveries = new ArrayList<>(other.recoveries);
    allRecoveries.addAll(recoveries);
    Set<Class<?>> allReplayed = new HashSet<>(replayed);
    allReplayed.addAll(other.replayed);
    var combined = new Snapshots(kinds, allRecoveries, allReplayed);
    for (TypeSettings settings : other.kinds) {
      combined = combined.and(settings);
    }
    return combined;
  }

  private Snapshots and(TypeSettings settings) {
    Class<?> state = settings.type();
    List<TypeSettings> updated = new ArrayList<>(kinds);
    List<Class<?>> earlier = kinds.stream().<Class<?>>map(TypeSettings::type).toList();
    HiddenTypes.requireVisible("Snapshots.and", state, earlier);
    // The first matching entry applies to a state, so a replacement keeps its position.
    if (earlier.contains(state)) {
      updated.set(earlier.indexOf(state), settings);
    } else {
      updated.add(settings);
    }
    return new Snapshots(updated, recoveries, replayed);
  }

  Optional<?> recover(Object initial, UnusableSnapshot snapshot) {
    for (Recovery recovery : recoveries) {
      if (recovery.type().isInstance(initial)) {
        Optional<?> state = recovery.function().apply(snapshot);
        if (state.isPresent()) {
          return state;
        }
      }
    }
    return Optional.empty();
  }

  boolean replaysRemainingEvents(Object initial) {
    return replayed.stream().anyMatch(type -> type == Object.class || type.isInstance(initial));
  }

  /** Returns the level at which to log a warning, so that repetitions do not flood the log. */
  System.Logger.Level recordWarning(String message) {
    if (warnings.size() >= MAX_WARNINGS || warnings.contains(message)) {
      return System.Logger.Level.DEBUG;
    }
    warnings.add(message);
    return System.Logger.Level.WARNING;
  }

  @Nullable TypeSettings of(Object state) {
    return kinds.stream().filter(kind -> kind.type().isInstance(state)).findFirst().orElse(null);
  }
}
