package dev.trimaran.cache.core.commands.hash;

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
import dev.trimaran.cache.core.store.ranked.RankedMembers;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The value of a hash. A small hash is stored as a packed list of alternating fields and values in
 * insertion order. A large hash is stored as a hash table.
 *
 * <p>{@code OBJECT ENCODING} reports the encoding that Redis would use under the configured size
 * limits, which may differ from the actual representation. In particular, a hash may be reported as
 * {@code hashtable} but still be small enough to be stored as a list.
 *
 * <p>Methods return data by pointing a {@link View} at the internal storage. Such a view is valid
 * until the hash is next modified.
 */
public final class HashValue implements CollectionValue, Sampleable {

  /** The latest expiry time of a field. This is Redis's limit: a quarter of the 48-bit range. */
  public static final long LATEST_EXPIRY_MS = (1L << 46) - 1;

  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 24;
  private static final int MAX_LIST_FIELDS = 64;
  private static final int MAX_LIST_BYTES = 4096;
  private static final int ITEMS_PER_FIELD = 2;
  private static final long NO_EXPIRY = -1;

  private final long seed;
  private PackedList list = new PackedList();
  private @Nullable PackedTable table;
  private boolean reportsListpack = true;
  private @Nullable RankedMembers expiryTimes;

  /**
   * Creates an empty hash. At least one field must be added before the hash is stored under a key.
   *
   * @param seed the seed of the hash function; clients must not know the seed
   */
  public HashValue(long seed) {
    this.seed = seed;
  }

  @Override
  public ValueType type() {
    return ValueType.HASH;
  }

  @Override
  public long bytes() {
    return SHALLOW_BYTES
        + (table == null ? list.bytes() : table.bytes())
        + (expiryTimes == null ? 0 : expiryTimes.bytes());
  }

  @Override
  public long reallocationBytes() {
    return (table == null ? 2 * list.bytes() + PackedTable.SHORT_RECORD_BYTES * size() : 0)
        + (expiryTimes == null ? 0 : expiryTimes.reallocationBytes());
  }

  /** The index of {@link FieldExpiry} has a long key in a leaf, an inner node and a table. */
  @Override
  public int keyCopies() {
    return hasTtls() ? 3 : 0;
  }

  @Override
  public String encoding() {
    return !reportsListpack ? "hashtable" : expiryTimes == null ? "listpack" : "listpackex";
  }

  @Override
  public int size() {
    return table == null ? list.count() / ITEMS_PER_FIELD : table.size();
  }

  @Override
  public int prefetch(Arguments fields) {
    PackedTable large = table;
    return large == null ? 0 : large.prefetch(fields);
  }

  @Override
  public int prefetchLevel(int level) {
    return table == null ? list.prefetchLevel(level) : 1;
  }

  @Override
  public HashValue copy() {
    HashValue result = new HashValue(seed);
    result.reportsListpack = reportsListpack;
    if (table == null) {
      result.list = list.copy();
    } else {
      result.table = table.copy();
    }
    if (expiryTimes != null) {
      result.expiryTimes = expiryTimes.copy();
    }
    return result;
  }

  /** Points {@code value} at the value of a field. Returns whether the field exists. */
  public boolean find(View field, View value) {
    PackedTable large = table;
    if (large != null) {
      return large.find(field, value);
    }
    int at = list.find(field, ITEMS_PER_FIELD);
    if (at < 0) {
      return false;
    }
    list.view(list.next(at), value);
    return true;
  }

  /** Sets the value of a field. Returns whether the field is new. */
  public boolean put(View field, View value, ValueLimits limits) {
    if (reportsListpack
        && (field.length() > limits.maxHashValue() || value.length() > limits.maxHashValue())) {
      reportsListpack = false;
      convertIfTooLarge(field.length() + value.length());
    }
    PackedTable large = table;
    if (large != null) {
      return large.put(field, value);
    }
    int at = list.find(field, ITEMS_PER_FIELD);
    if (at >= 0) {
      list.replace(list.next(at), value);
      convertIfTooLarge(0);
      return false;
    }
    list.add(field);
    list.add(value);
    reportsListpack = reportsListpack && list.count() / ITEMS_PER_FIELD <= limits.maxHashEntries();
    convertIfTooLarge(0);
    return true;
  }

  /** Removes a field and its TTL. Returns whether the field existed. */
  public boolean remove(View field) {
    persist(field);
    PackedTable large = table;
    if (large != null) {
      return large.remove(field);
    }
    int at = list.find(field, ITEMS_PER_FIELD);
    if (at < 0) {
      return false;
    }
    list.remove(at, ITEMS_PER_FIELD);
    return true;
  }

  /**
   * Converts the list to a table if the list would be too large after adding {@code extraBytes}
   * bytes.
   */
  private void convertIfTooLarge(int extraBytes) {
    boolean small =
        list.count() / ITEMS_PER_FIELD <= MAX_LIST_FIELDS
            && (long) list.end() + extraBytes <= MAX_LIST_BYTES;
    if (reportsListpack || small || table != null) {
      return;
    }
    PackedTable result = new PackedTable(seed);
    forEach(result::put);
    table = result;
    list = new PackedList();
  }

  // Field expiry.

  public boolean hasTtls() {
    return expiryTimes != null && expiryTimes.size() > 0;
  }

  /**
   * Returns the expiry time of a field in milliseconds since the Unix epoch, or -1 if the field has
   * no TTL.
   */
  public long expiryTime(View field) {
    double found = expiryTimes == null ? Double.NaN : expiryTimes.score(field);
    return Double.isNaN(found) ? NO_EXPIRY : (long) found;
  }

  /**
   * Sets the expiry time of an existing field. The time must be less than 2^53. This class does not
   * check the time: an expired field stays in the hash until the caller removes it with {@link
   * #removeNext}.
   */
  public void expiryTime(View field, long atMs) {
    if (expiryTimes == null) {
      expiryTimes = new RankedMembers(seed);
    }
    expiryTimes.put(field, atMs);
  }

  /** Removes a field's TTL. Returns whether it had one. */
  public boolean persist(View field) {
    return expiryTimes != null && expiryTimes.remove(field);
  }

  /** Returns the earliest expiry time. At least one field must have a TTL. */
  public long nextExpiryTime() {
    return (long) earliest(new View());
  }

  private double earliest(View field) {
    RankedMembers.Cursor first =
        Objects.requireNonNull(expiryTimes, "no field has a TTL").ascending(0);
    Checks.that(first.next(field), "at least one field must have a TTL");
    return first.score();
  }

  /** Removes and returns the field that expires first. At least one field must have a TTL. */
  byte[] removeNext() {
    View field = new View();
    earliest(field);
    byte[] name = field.copy();
    remove(field.of(name));
    return name;
  }

  // Iteration.

  /**
   * Returns a cursor positioned before the first field. The hash must not be modified while the
   * cursor is in use.
   */
  public Cursor cursor() {
    return new Cursor();
  }

  @Override
  public void forEach(PackedTable.Visitor visitor) {
    Cursor cursor = cursor();
    View field = new View();
    View value = new View();
    while (cursor.next(field, value)) {
      visitor.visit(field, value);
    }
  }

  /**
   * An iterator over all fields. If the hash is stored as a list, the fields are returned in
   * insertion order. Otherwise, the order is unspecified.
   */
  public final class Cursor {
    private final PackedTable.@Nullable Cursor inner = table == null ? null : table.cursor();
    private int at;

    /** Points the views at the next field and its value. Returns false at the end. */
    public boolean next(View field, View value) {
      if (inner != null) {
        return inner.next(field, value);
      }
      if (at >= list.end()) {
        return false;
      }
      list.view(at, field);
      at = list.next(at);
      list.view(at, value);
      at = list.next(at);
      return true;
    }
  }

  /**
   * Visits the next batch of fields and returns the next cursor, as described in {@link
   * PackedTable#scan}. If the hash is stored as a list, one call visits all of its fields.
   */
  public long scan(long cursor, long count, PackedTable.Visitor visitor) {
    PackedTable large = table;
    if (large != null) {
      return large.scan(cursor, count, visitor);
    }
    forEach(visitor);
    return 0;
  }

  @Override
  public void random(Randomness randomness, View field, View value) {
    Checks.that(size() > 0, "cannot pick a random field from an empty hash");
    PackedTable large = table;
    if (large != null) {
      large.random(randomness, field, value);
      return;
    }
    int at = list.at(ITEMS_PER_FIELD * randomness.nextInt(size()));
    list.view(at, field);
    list.view(list.next(at), value);
  }
}
