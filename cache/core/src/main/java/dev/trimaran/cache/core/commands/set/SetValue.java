package dev.trimaran.cache.core.commands.set;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.scan.Sampleable;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.PackedList;
import dev.trimaran.cache.core.store.packed.PackedTable;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The value of a set. A small set that contains only integers is stored as a sorted integer array.
 * Any other small set is stored as a packed list, and a large set as a hash table.
 *
 * <p>Methods return members by pointing a {@link View} at the internal storage. Such a view is
 * valid until the set is next modified.
 */
public final class SetValue implements CollectionValue, Sampleable {

  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 24;
  private static final int MAX_LIST_MEMBERS = 64;
  private static final int MAX_LIST_BYTES = 2048;
  private static final long MAX_INTEGERS = 1L << 27;
  private static final View EMPTY = new View();

  private final long seed;
  private @Nullable IntegerSet integers = new IntegerSet();
  private @Nullable PackedList list;
  private @Nullable PackedTable table;

  /**
   * Creates an empty set. At least one member must be added before the set is stored under a key.
   *
   * @param seed the seed of the hash function; clients must not know the seed
   */
  public SetValue(long seed) {
    this.seed = seed;
  }

  @Override
  public ValueType type() {
    return ValueType.SET;
  }

  @Override
  public long bytes() {
    return SHALLOW_BYTES
        + (integers == null ? 0 : integers.bytes())
        + (list == null ? 0 : list.bytes())
        + (table == null ? 0 : table.bytes());
  }

  @Override
  public long reallocationBytes() {
    return integers == null ? 0 : PackedTable.SHORT_RECORD_BYTES * integers.size();
  }

  @Override
  public String encoding() {
    return integers != null ? "intset" : "hashtable";
  }

  @Override
  public int size() {
    if (integers != null) {
      return integers.size();
    }
    return list != null ? list.count() : table().size();
  }

  private PackedTable table() {
    return Objects.requireNonNull(table, "the set has no integer array, list or table");
  }

  @Override
  public int prefetch(Arguments members) {
    PackedTable large = table;
    return large == null ? 0 : large.prefetch(members);
  }

  @Override
  public int prefetchLevel(int level) {
    return list == null ? 1 : list.prefetchLevel(level);
  }

  @Override
  public SetValue copy() {
    SetValue result = new SetValue(seed);
    if (integers != null) {
      result.integers = integers.copy();
      return result;
    }
    result.integers = null;
    if (list != null) {
      result.list = list.copy();
    } else {
      result.table = table().copy();
    }
    return result;
  }

  public boolean has(View member) {
    if (integers != null) {
      return member.isInteger() && integers.has(member.integer());
    }
    return list != null ? list.find(member, 1) >= 0 : table().has(member);
  }

  /** Adds a member; returns whether it is new. */
  public boolean add(View member, ValueLimits limits) {
    IntegerSet numbers = integers;
    if (numbers != null) {
      if (member.isInteger()) {
        boolean added = numbers.add(member.integer());
        if (added && numbers.size() > Math.min(MAX_INTEGERS, limits.maxIntsetEntries())) {
          convertToStrings(numbers);
        }
        return added;
      }
      convertToStrings(numbers);
    }
    PackedList small = list;
    if (small == null) {
      return table().put(member, EMPTY);
    }
    if (small.find(member, 1) >= 0) {
      return false;
    }
    if (small.count() < MAX_LIST_MEMBERS
        && (long) small.end() + member.length() <= MAX_LIST_BYTES) {
      small.add(member);
      return true;
    }
    PackedTable result = new PackedTable(seed);
    forEach(result::put);
    table = result;
    list = null;
    return result.put(member, EMPTY);
  }

  /** Removes a member. Returns whether it was present. */
  public boolean remove(View member) {
    if (integers != null) {
      return member.isInteger() && integers.remove(member.integer());
    }
    PackedList small = list;
    if (small == null) {
      return table().remove(member);
    }
    int at = small.find(member, 1);
    if (at < 0) {
      return false;
    }
    small.remove(at, 1);
    return true;
  }

  private void convertToStrings(IntegerSet numbers) {
    if (numbers.size() < MAX_LIST_MEMBERS) {
      PackedList small = new PackedList();
      forEach((member, _) -> small.add(member));
      list = small;
    } else {
      PackedTable large = new PackedTable(seed);
      forEach(large::put);
      table = large;
    }
    integers = null;
  }

  // Iteration.

  /**
   * Returns a cursor positioned before the first member. The set must not be modified while the
   * cursor is in use.
   */
  public Cursor cursor() {
    return new Cursor();
  }

  /**
   * An iterator over all members. If the set is stored as an integer array, the members are
   * returned in ascending order.
   */
  public final class Cursor {
    private final PackedTable.@Nullable Cursor inner = table == null ? null : table.cursor();
    private final View ignored = new View();
    private int at;

    /** Points the view at the next member. Returns false at the end. */
    public boolean next(View member) {
      if (inner != null) {
        return inner.next(member, ignored);
      }
      if (integers != null) {
        if (at == integers.size()) {
          return false;
        }
        member.ofInteger(integers.get(at++));
        return true;
      }
      if (list == null || at >= list.end()) {
        return false;
      }
      list.view(at, member);
      at = list.next(at);
      return true;
    }
  }

  @Override
  public void forEach(PackedTable.Visitor visitor) {
    Cursor cursor = cursor();
    View member = new View();
    while (cursor.next(member)) {
      visitor.visit(member, EMPTY);
    }
  }

  /**
   * Visits the next batch of members and returns the next cursor, as described in {@link
   * PackedTable#scan}. If the set is stored as an integer array or a list, one call visits all of
   * its members.
   */
  public long scan(long cursor, long count, PackedTable.Visitor visitor) {
    if (table != null) {
      return table.scan(cursor, count, visitor);
    }
    forEach(visitor);
    return 0;
  }

  /** Points the view at a uniformly random member. The set must not be empty. */
  public void random(Randomness randomness, View member) {
    random(randomness, member, new View());
  }

  @Override
  public void random(Randomness randomness, View member, View value) {
    Checks.that(size() > 0, "cannot pick a random member from an empty set");
    if (integers != null) {
      member.ofInteger(integers.get(randomness.nextInt(integers.size())));
    } else if (list != null) {
      list.view(list.at(randomness.nextInt(list.count())), member);
    } else {
      table().random(randomness, member, value);
    }
  }
}
