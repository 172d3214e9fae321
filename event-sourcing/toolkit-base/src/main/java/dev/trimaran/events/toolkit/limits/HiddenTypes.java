package dev.trimaran.events.toolkit.limits;

import dev.trimaran.base.Checks;
import java.util.Collection;

/** Checks the builders in which the first entry whose class matches a value applies. */
public final class HiddenTypes {

  private HiddenTypes() {}

  /** Throws an {@link IllegalArgumentException} if an earlier entry hides the entry for a type. */
  public static void requireVisible(String method, Class<?> type, Collection<Class<?>> earlier) {
    Class<?> first =
        earlier.stream().filter(each -> each.isAssignableFrom(type)).findFirst().orElse(type);
    Checks.argument(
        first.equals(type),
        "%s(%s) would have no effect, because its supertype %s comes first: remove it, or move it up"
            .formatted(method, type.getName(), first.getName()));
  }
}
