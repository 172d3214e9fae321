package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Comparison;
import dev.trimaran.base.reflect.Comparison.Verdict;
import java.lang.reflect.Field;
import java.net.URL;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares all fields, and never touches an association that has not been loaded. */
class CopyRules implements Comparison.Rules {
  @Override
  public boolean ignores(Object owner, Field field) {
    return false;
  }

  @Override
  public Object unwrap(Object value) {
    Object target = Wrappers.targetOf(value);
    return target == null ? LazyAssociations.withoutProxy(value) : unwrap(target);
  }

  @Override
  public Verdict judge(@Nullable Object written, @Nullable Object read) {
    boolean isUnloaded = LazyAssociations.isUnloaded(written);
    if (isUnloaded != LazyAssociations.isUnloaded(read)) {
      return Verdict.DIFFERENT;
    }
    if (isUnloaded) {
      return Verdict.SAME;
    }
    return written == null || read == null ? Verdict.UNDECIDED : judgeLoaded(written, read);
  }

  Verdict judgeLoaded(Object written, Object read) {
    return Verdict.UNDECIDED;
  }

  /** Accepts the differences that the {@link Restorer} causes, unless they lose data. */
  static final class Restored extends CopyRules {
    private final boolean isLocal;

    Restored(boolean isLocal) {
      this.isLocal = isLocal;
    }

    @Override
    public boolean ignores(Object owner, Field field) {
      // Serialization methods may fill a field, such as a cached view, that was still empty.
      return HashUse.of(owner.getClass()).lazy.contains(field)
          || (Hooks.isTransient(field)
              && Hooks.of(owner.getClass()).exist()
              && ClassFields.get(field, owner) == null);
    }

    /** A rebuilt object may represent the same data in another way. */
    @Override
    Verdict judgeLoaded(Object written, Object read) {
      Class<?> type = written.getClass();
      if (!isLocal && type == read.getClass()) {
        TransientFields.of(type).refill(written, read);
      }
      boolean isSame =
          type == read.getClass()
              && Hooks.of(type).rebuild()
              && !Tables.isContainer(type)
              && ClassFields.of(type).all().stream()
                  .noneMatch(field -> isLost(field, written, read))
              && read.equals(written);
      return isSame ? Verdict.SAME : Verdict.UNDECIDED;
    }

    private boolean isLost(Field field, Object written, Object read) {
      return TransientFields.isEmpty(field, read)
          && !TransientFields.isEmpty(field, written)
          && !ignores(written, field);
    }
  }

  /** Throws for a result of Java serialization that has the right fields, but would not work. */
  static final class Serialized extends CopyRules {
    private final StoredHashes storedHashes = new StoredHashes(true);
    private final boolean ignoresTransients;

    Serialized(boolean ignoresTransients) {
      this.ignoresTransients = ignoresTransients;
    }

    @Override
    public boolean ignores(Object owner, Field field) {
      return ignoresTransients && Hooks.isTransient(field);
    }

    @Override
    Verdict judgeLoaded(Object written, Object read) {
      Class<?> type = read.getClass();
      // In a cycle, serialization hashes a key before the key has its fields.
      if (read instanceof Set<?> set) {
        Tables.require(set.stream().allMatch(key -> key instanceof URL || set.contains(key)), set);
      } else if (read instanceof Map<?, ?> map) {
        Tables.require(
            map.keySet().stream().allMatch(key -> key instanceof URL || map.containsKey(key)), map);
      } else if (!ClassFields.isJdk(type) && !Hooks.of(type).rebuild()) {
        Singletons.of(type).check(read);
        HashUse use = HashUse.of(type);
        if (use.storesHashes || !use.lazy.stream().allMatch(Hooks::isTransient)) {
          storedHashes.check(read);
        }
      }
      return Verdict.UNDECIDED;
    }
  }
}
