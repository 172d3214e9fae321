package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.math.MathContext;
import java.util.Collections;
import java.util.Currency;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that the hash codes that the objects of one copy store are valid for its reader. */
final class StoredHashes {
  private final boolean isSameJvm;

  /** The first invalid part rejects the whole copy, so no part needs a second visit. */
  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>(2));

  StoredHashes(boolean isSameJvm) {
    this.isSameJvm = isSameJvm;
  }

  void check(Object owner) {
    HashUse use = HashUse.of(owner.getClass());
    if (use.usesStatics && !isSameJvm) {
      throw invalid(owner, "class or a static object");
    }
    Tables.forEachPart(owner, use.sources, part -> visit(owner, part));
  }

  private void visit(Object owner, @Nullable Object part) {
    if (part == null || (isSameJvm && keepsIdentity(part)) || visited.contains(part)) {
      return;
    }
    visited.add(part);
    Class<?> type = part.getClass();
    HashUse use = HashUse.of(type);
    boolean isStructure = type.isArray() || Tables.isContainer(type);
    // A MathContext hashes its rounding mode, which is an enum.
    boolean dependsOnJvm = use.usesStatics || part instanceof MathContext;
    if (LazyAssociations.isUnloaded(part)
        || (!isStructure && (use.isIdentity || (dependsOnJvm && !isSameJvm)))) {
      throw invalid(owner, type.getTypeName());
    }
    Tables.forEachPart(part, ClassFields.of(type).all(), inner -> visit(owner, inner));
  }

  private static boolean keepsIdentity(Object part) {
    return part instanceof Enum
        || part instanceof Class
        || part instanceof Currency
        || Hooks.of(part.getClass()).mayIntern()
        || !Singletons.of(part.getClass()).nameOf(part).isEmpty();
  }

  private static UncacheableException invalid(Object owner, String source) {
    return UncacheableException.containing(
        owner.getClass(),
        "which stores a hash code that may depend on the identity of a " + source);
  }
}
