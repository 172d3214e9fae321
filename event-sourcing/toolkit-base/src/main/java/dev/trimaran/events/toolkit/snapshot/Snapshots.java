package dev.trimaran.events.toolkit.snapshot;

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
 */
public final class Snapshots {

  /** No snapshots. */
  public static final Snapshots NONE = new Snapshots(List.of());

  /**
   * The snapshot settings for one state type.
   *
   * @param key the key of snapshots written with the current schema and mapper
   * @param formerKey the key of snapshots written by version 1 of the mapper, which may have
   *     altered values; null if version 1 wrote identical values under the same key
   */
  record Kind(Class<?> type, String key, @Nullable String formerKey, SnapshotPolicy policy) {}

  private final List<Kind> kinds;

  private Snapshots(List<Kind> kinds) {
    this.kinds = List.copyOf(kinds);
  }

  /** Enables snapshots for a state type, which must be a record or a sealed interface. */
  public static Snapshots of(Class<?> state, SnapshotPolicy policy) {
    return NONE.and(state, policy, 1);
  }

  /**
   * Returns a copy that also enables snapshots for another state type.
   *
   * @param version increment this to invalidate old snapshots when {@code evolve} changes; a change
   *     to the state's components invalidates them automatically
   */
  public Snapshots and(Class<?> state, SnapshotPolicy policy, int version) {
    List<Kind> more = new ArrayList<>(kinds);
    String key = state.getSimpleName() + "." + StateSchema.hash(state, version);
    more.add(
        PlainJson.wasExact(state)
            ? new Kind(state, key, null, policy)
            : new Kind(state, key + "." + PlainJson.VERSION, key, policy));
    return new Snapshots(more);
  }

  @Nullable Kind of(Object state) {
    return kinds.stream().filter(kind -> kind.type().isInstance(state)).findFirst().orElse(null);
  }
}
