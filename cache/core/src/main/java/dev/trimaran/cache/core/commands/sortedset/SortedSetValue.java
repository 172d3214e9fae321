package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.scan.Sampleable;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.PackedTable;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.ranked.RankedMembers;
import java.util.ArrayList;
import java.util.List;

/**
 * The value of a sorted set. The members are always stored in a {@link RankedMembers}. For
 * compatibility, {@code OBJECT ENCODING} reports {@code listpack} or {@code skiplist} according to
 * the size limits that Redis uses.
 */
public final class SortedSetValue implements CollectionValue, Sampleable {

  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 24;

  private final RankedMembers members;
  private boolean reportsListpack = true;

  /**
   * Creates an empty sorted set. At least one member must be added before the set is stored under a
   * key.
   *
   * @param seed the seed of the hash function; clients must not know the seed
   */
  public SortedSetValue(long seed) {
    this(new RankedMembers(seed));
  }

  private SortedSetValue(RankedMembers members) {
    this.members = members;
  }

  @Override
  public ValueType type() {
    return ValueType.SORTED_SET;
  }

  @Override
  public long bytes() {
    return SHALLOW_BYTES + members.bytes();
  }

  @Override
  public long reallocationBytes() {
    return members.reallocationBytes();
  }

  /** Returns the peak memory of this set while a member is added. */
  public long bytesWith(View member) {
    return bytes()
        + Math.max(
            reallocationBytes(),
            RankedMembers.COPIES_PER_INSERTION * Bytes.padded(member.length()));
  }

  @Override
  public String encoding() {
    return reportsListpack ? "listpack" : "skiplist";
  }

  @Override
  public int size() {
    return members.size();
  }

  @Override
  public int prefetch(Arguments wanted) {
    return members.prefetch(wanted);
  }

  @Override
  public SortedSetValue copy() {
    SortedSetValue result = new SortedSetValue(members.copy());
    result.reportsListpack = reportsListpack;
    return result;
  }

  /** Returns the underlying ordered collection. The caller must not modify it. */
  public RankedMembers members() {
    return members;
  }

  /** Returns the score of a member, or NaN if the member does not exist. */
  public double score(View member) {
    return members.score(member);
  }

  /**
   * Sets the score of a member, and returns whether the member is new. As in Redis, negative zero
   * is stored as positive zero while the reported encoding is {@code listpack}.
   */
  public boolean put(View member, double score, ValueLimits limits) {
    return put(member, members.score(member), score, limits);
  }

  /**
   * Sets the score of a member whose current score the caller already knows, which saves a lookup.
   * {@code before} must be the result of {@link #score} for the member, which is NaN if the member
   * does not exist.
   */
  boolean put(View member, double before, double score, ValueLimits limits) {
    if (reportsListpack
        && Double.isNaN(before)
        && (member.length() > limits.maxSortedSetValue()
            || members.size() >= limits.maxSortedSetEntries())) {
      reportsListpack = false;
    }
    return members.put(member, before, reportsListpack && score == 0 ? 0.0 : score);
  }

  /** Adds a member that is known to be absent, which saves a lookup. */
  void add(View member, double score, ValueLimits limits) {
    put(member, Double.NaN, score, limits);
  }

  /** See {@link RankedMembers#accumulate}. The reported encoding must be {@code skiplist}. */
  RankedMembers.Accumulator accumulate() {
    return members.accumulate();
  }

  /** Removes a member. Returns whether it existed. */
  public boolean remove(View member) {
    return members.remove(member);
  }

  void removeAt(int rank) {
    members.removeAt(rank);
  }

  boolean isListpack() {
    return reportsListpack;
  }

  /**
   * Sets the reported encoding to {@code skiplist}. Only {@link #markListpackIfSmall} changes it
   * back.
   */
  void markSkiplist() {
    reportsListpack = false;
  }

  /** Sets the reported encoding back to {@code listpack} if the set is within the size limits. */
  void markListpackIfSmall(ValueLimits limits) {
    if (members.size() > limits.maxSortedSetEntries()) {
      return;
    }
    boolean[] fits = {true};
    List<byte[]> zeros = new ArrayList<>();
    members.forEach((member, score) -> {
      fits[0] &= member.length() <= limits.maxSortedSetValue();
      if (score == 0 && 1 / score < 0) {
        zeros.add(member.copy());
      }
    });
    reportsListpack = fits[0];
    if (reportsListpack) {
      zeros.forEach(member -> members.put(new View().of(member), 0.0));
    }
  }

  @Override
  public void random(Randomness randomness, View element, View value) {
    members.random(randomness, element);
  }

  @Override
  public void forEach(PackedTable.Visitor visitor) {
    View empty = new View();
    members.forEach((member, score) -> visitor.visit(member, empty));
  }
}
