package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.HiddenTypes;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Specifies which state types are snapshotted, and how often.
 *
 * <pre>{@code
 * store.keeping(Snapshots.of(Account.class, SnapshotPolicy.everyEvents(100)))
 * }</pre>
 *
 * <p>A snapshot is ignored if it is corrupt, if the state's record types have changed, if the
 * stream was truncated or recreated, or if its personal data was erased. To keep a snapshot usable
 * when you truncate a stream, keep the last event that the snapshot includes. No snapshot is taken
 * of a state that is built from a query, or that combines the data of several data subjects.
 */
public final class Snapshots {

  /** No snapshots. */
  public static final Snapshots NONE = new Snapshots(List.of());

  /**
   * The snapshot settings for one state type. Snapshots are stored in streams, and a <em>key</em>
   * is the part of such a stream's name that identifies the state type and its schema.
   *
   * @param key the key of snapshots written with the current schema and JSON mapper
   * @param legacyKey the key of snapshots that earlier releases wrote with version 1 of the JSON
   *     mapper, which may have altered values. It is null if version 1 preserved this type exactly,
   *     because old and new snapshots then use the same key
   */
  record TypeSettings(
      Class<?> type, String key, @Nullable String legacyKey, SnapshotPolicy policy) {}

  private final List<TypeSettings> kinds;

  private Snapshots(List<TypeSettings> kinds) {
    this.kinds = List.copyOf(kinds);
  }

  /** Enables snapshots for a state type, which must be a record or a sealed interface. */
  public static Snapshots of(Class<?> state, SnapshotPolicy policy) {
    return NONE.and(state, policy, 1);
  }

  /**
   * Returns a copy that also enables snapshots for a state type. If the type already has settings,
   * the new policy and version replace them.
   *
   * @param version a number to increment whenever the decider's {@code evolve} function changes, so
   *     that old snapshots are ignored. A change to the state's components invalidates old
   *     snapshots automatically
   */
  public Snapshots and(Class<?> state, SnapshotPolicy policy, int version) {

    String key = state.getSimpleName() + "." + StateSchema.hash(state, version);
    return and(
        PlainJson.wasExact(state)
            ? new TypeSettings(state, key, null, policy)
            : new TypeSettings(state, key + "." + PlainJson.VERSION, key, policy));
  }

  /** Returns a copy that also has all settings of another instance, which take precedence. */
  public Snapshots and(Snapshots other) {
    Snapshots combined = this;
    for (TypeSettings settings : other.kinds) {
      combined = combined.and(settings);
    }
    return combined;
  }

  private Snapshots and(TypeSettings settings) {
    Class<?> state = settings.type();
    List<TypeSettings> updated = new ArrayList<>(kinds);
    List<Class<?>> earlier = kinds.stream().<Class<?>>map(TypeSettings::type).toList();
    HiddenTypes.warnIfHidden("Snapshots.and", state, earlier);
    // The first matching entry applies to a state, so a replacement keeps its position.
    if (earlier.contains(state)) {
      updated.set(earlier.indexOf(state), settings);
    } else {
      updated.add(settings);
    }
    return new Snapshots(updated);
  }

  @Nullable TypeSettings of(Object state) {
    return kinds.stream().filter(kind -> kind.type().isInstance(state)).findFirst().orElse(null);
  }
}
