package dev.trimaran.events.toolkit.limits;

import java.util.Collection;

/** Checks the builders in which the first entry whose class matches a value applies. */
public final class HiddenTypes {
  private static final System.Logger LOG = System.getLogger(HiddenTypes.class.getName());

  private HiddenTypes() {}

  /**
   * Logs a warning if an earlier entry hides the entry for a type. Rejecting the entry would break
   * working programs, and preferring it would change how they read their stored data.
   */
  public static void warnIfHidden(String method, Class<?> type, Collection<Class<?>> earlier) {
    earlier.stream()
        .filter(each -> each.isAssignableFrom(type))
        .findFirst()
        .filter(first -> !first.equals(type))
        .ifPresent(first ->
            LOG.log(
                System.Logger.Level.WARNING,
                "%s(%s) has no effect, because its supertype %s comes first: reorder or remove it"
                    .formatted(method, type.getName(), first.getName())));
  }
}
