package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.commands.set.SetValue;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.ranked.RankedMembers;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * An input of a union, intersection or difference. The input is a sorted set, a plain set, or a
 * missing key. Each member of a plain set has a score of 1, and a missing key counts as an empty
 * set.
 */
final class Source {

  private final @Nullable CollectionValue collection;
  private double weight = 1;

  private Source(@Nullable CollectionValue collection) {
    this.collection = collection;
  }

  /**
   * Returns the input set stored at a key. Throws the error reply if the key holds neither a set
   * nor a sorted set.
   */
  static Source of(Call call, int key) {
    long handle = call.find(key, Access.READ);
    if (handle == Keyspace.ABSENT) {
      return new Source(null);
    }
    ValueType type = call.keys().type(handle);
    if (type != ValueType.SORTED_SET && type != ValueType.SET) {
      throw CommandErrors.WRONG_TYPE;
    }
    return new Source(call.keys().collection(handle));
  }

  void weight(double weight) {
    this.weight = weight;
  }

  double weight() {
    return weight;
  }

  int size() {
    return collection == null ? 0 : collection.size();
  }

  /** Returns the unweighted score of a member, or NaN if the member does not exist. */
  double score(View member) {
    if (collection instanceof SortedSetValue sorted) {
      return sorted.score(member);
    }
    return collection instanceof SetValue set && set.has(member) ? 1 : Double.NaN;
  }

  void forEach(RankedMembers.Visitor visitor) {
    if (collection instanceof SortedSetValue sorted) {
      sorted.members().forEach(visitor);
    } else if (collection instanceof SetValue set) {
      set.forEach((member, _) -> visitor.visit(member, 1));
    }
  }

  /** Returns a cursor over all members. */
  Cursor cursor() {
    return new Cursor();
  }

  final class Cursor {
    private final RankedMembers.@Nullable Cursor sorted =
        collection instanceof SortedSetValue set ? set.members().ascending(0) : null;
    private final SetValue.@Nullable Cursor plain =
        collection instanceof SetValue set ? set.cursor() : null;

    boolean next(View member) {
      return sorted != null ? sorted.next(member) : plain != null && plain.next(member);
    }
  }

  /** Returns a copy of the array, sorted from the smallest source to the largest. */
  static Source[] bySize(Source[] sources) {
    Source[] sorted = sources.clone();
    Arrays.sort(sorted, Comparator.comparingInt(Source::size));
    return sorted;
  }

  /** Counts the members common to all sources, stopping at {@code limit}. */
  static long countCommon(Source[] sources, long limit) {
    Source[] sorted = bySize(sources);
    Cursor cursor = sorted[0].cursor();
    View member = new View();
    long count = 0;
    while (count < limit && cursor.next(member)) {
      int matched = 1;
      while (matched < sorted.length && !Double.isNaN(sorted[matched].score(member))) {
        matched++;
      }
      count += matched == sorted.length ? 1 : 0;
    }
    return count;
  }
}
