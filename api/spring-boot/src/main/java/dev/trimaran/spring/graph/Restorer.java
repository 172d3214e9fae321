package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns the copied fields of an object into an object that is valid in this JVM, or rejects it. */
final class Restorer {
  private final Class<?> type;
  private final Hooks hooks;
  private final HashUse hashUse;
  private final Singletons singletons;
  private final boolean isCopiedContainer;

  /** False for an ordinary class, whose copied fields are sufficient. */
  private final boolean isNeeded;

  Restorer(Class<?> type, boolean extendsJdkContainer) {
    this.type = type;
    hooks = Hooks.of(type);
    hashUse = HashUse.of(type);
    singletons = Singletons.of(type);
    isCopiedContainer = Tables.isContainer(type) && !extendsJdkContainer;
    isNeeded =
        hooks.exist()
            || hashUse.storesHashes
            || !hashUse.lazy.isEmpty()
            || singletons.needCheck()
            || isCopiedContainer;
  }

  Fidelity fidelity() {
    if (!isNeeded) {
      return Fidelity.EXACT;
    }
    // The methods may reconnect a transient field to a large object that is not worth copying.
    boolean mayReconnect =
        hooks.exist()
            && ClassFields.of(type).all().stream()
                .filter(Hooks::isTransient)
                .map(Field::getType)
                .anyMatch(part -> !part.isPrimitive() && !Fidelity.isValue(part));
    return hooks.rebuild() || mayReconnect ? Fidelity.PREFERS_SERIALIZATION : Fidelity.UNCERTAIN;
  }

  /** Returns the object to use in place of a copy whose fields have just been read. */
  Object finish(Object copy, GraphReader in) {
    if (!isNeeded) {
      return copy;
    }
    if (!in.isInCycle()) {
      return restore(copy, in, true);
    }
    ObjectForm.clear(hashUse.lazy, copy);
    in.defer(Phase.RESTORE, () -> restore(copy, in, false));
    return copy;
  }

  /** An object in a cycle is not replaceable, because other objects already refer to it. */
  private Object restore(Object copy, GraphReader in, boolean isReplaceable) {
    ObjectForm.clear(hashUse.lazy, copy);
    singletons.check(copy);
    Runnable checkLookups = isCopiedContainer ? Tables.admitCopied(copy, in.budget) : () -> {};
    if (!hooks.rebuild()) {
      checkHashes(copy, in); // This precedes readResolve, which may add the copy to a registry.
    } else if (!Tables.isContainer(type)) {
      in.budget.payForEquals(copy); // The class may write each shared part once for each path.
    }
    Object restored = hooks.exist() ? hooks.restore(copy, in.budget) : copy;
    if (restored != copy && !isLossy(copy, restored, in.budget)) {
      // An object of another class might fail the caller's cast.
      if (isReplaceable && type.isInstance(restored)) {
        return restored;
      }
      if (!isInterchangeable(copy, restored, in.budget)) {
        throw UncacheableException.containing(
            type, "which must be replaced when it is read, but is in a cycle or changes its class");
      }
    }
    if (hooks.rebuild()) {
      checkHashes(copy, in);
    }
    checkLookups.run();
    return copy;
  }

  private void checkHashes(Object copy, GraphReader in) {
    // Tables verifies the hash code of a set exactly.
    if (hashUse.storesHashes && !(isCopiedContainer && copy instanceof Set)) {
      in.checkStoredHashes(copy);
    }
  }

  /**
   * Returns whether rebuilding has changed plain data, as when a tree passes through JSON and a
   * long becomes an int. The copy of the fields is then the one that equals the method's result.
   */
  private boolean isLossy(Object copy, Object restored, Budget budget) {
    return hooks.rebuild()
        && !Tables.isContainer(type)
        && !hashUse.isIdentity
        && !hashUse.storesHashes
        && !restored.equals(copy)
        && !(type.isInstance(restored) && hooks.restore(copy, budget) == restored)
        && comparesOnlyData(copy);
  }

  private static boolean comparesOnlyData(Object copy) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    List<@Nullable Object> pending = new ArrayList<>(List.of(copy));
    while (!pending.isEmpty()) {
      Object part = pending.removeLast();
      if (part != null && !Tables.isPlain(part) && !seen.contains(part)) {
        seen.add(part);
        HashUse use = HashUse.of(part.getClass());
        if (use.isIdentity && !part.getClass().isArray()) {
          return false;
        }
        Tables.forEachPart(part, use.compared, pending::add);
      }
    }
    return true;
  }

  private boolean isInterchangeable(Object copy, Object restored, Budget budget) {
    if (Tables.isContainer(type)) {
      return GraphCodec.difference(copy, restored) == null;
    }
    budget.payForEquals(copy);
    boolean isInterned = hooks.restore(copy, budget) == restored;
    return !isInterned && restored.equals(copy) && restored.hashCode() == copy.hashCode();
  }
}
