package dev.trimaran.cache.core.commands.spec;

import org.jspecify.annotations.Nullable;

/**
 * The route that a cluster has assigned to a command. Keeping it in the {@link CommandSpec} saves a
 * lookup by name for each request. The cluster defines the routes; a single node has none.
 */
public final class AssignedRoute {

  private @Nullable Enum<?> route;

  /** Returns the route, or null if none has been assigned. */
  public <R extends Enum<R>> @Nullable R get(Class<R> type) {
    return type.cast(route);
  }

  public void set(Enum<?> assigned) {
    route = assigned;
  }
}
