package dev.trimaran.cache.core.store.ranked;

import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.cache.core.store.packed.View;

/**
 * A position in the order of a sorted set, used as one end of a range. A bound lies between
 * elements, never on one. Each element consists of a score and a member, and a bound can be
 * specified by a score, by a score and a member, or by a member alone. A bound specified by a
 * member alone is meaningful only if all elements have the same score. Instances are mutable so
 * that they can be reused.
 */
public final class Bound {

  private enum Kind {
    /** Before all elements with this score. */
    SCORE,
    /** After all elements with this score. */
    AFTER_SCORE,
    /** Before the element with this score and member. */
    ELEMENT,
    /** Before this member. */
    MEMBER,
    /** After this member. */
    AFTER_MEMBER,
    /** Before all elements. */
    FIRST,
    /** After all elements. */
    LAST
  }

  private final View member = new View();
  private Kind kind = Kind.FIRST;
  private double score;

  public Bound beforeScore(double score) {
    kind = Kind.SCORE;
    this.score = score;
    return this;
  }

  public Bound afterScore(double score) {
    kind = Kind.AFTER_SCORE;
    this.score = score;
    return this;
  }

  public Bound beforeElement(double score, View member) {
    kind = Kind.ELEMENT;
    this.score = score;
    this.member.of(member);
    return this;
  }

  public Bound beforeMember(View member) {
    kind = Kind.MEMBER;
    this.member.of(member);
    return this;
  }

  public Bound afterMember(View member) {
    kind = Kind.AFTER_MEMBER;
    this.member.of(member);
    return this;
  }

  public Bound first() {
    kind = Kind.FIRST;
    return this;
  }

  public Bound last() {
    kind = Kind.LAST;
    return this;
  }

  /** Returns whether this bound is after the given element. */
  public boolean isAfter(double elementScore, View elementMember) {
    return switch (kind) {
      case SCORE -> elementScore < score;
      case AFTER_SCORE -> elementScore <= score;
      case ELEMENT ->
          elementScore < score || elementScore == score && Bytes.compare(elementMember, member) < 0;
      case MEMBER -> Bytes.compare(elementMember, member) < 0;
      case AFTER_MEMBER -> Bytes.compare(elementMember, member) <= 0;
      case FIRST -> false;
      case LAST -> true;
    };
  }

  /**
   * Returns whether this bound has a {@link #score}. If so, all elements with a lower score precede
   * the bound.
   */
  boolean hasScore() {
    return kind == Kind.SCORE || kind == Kind.AFTER_SCORE || kind == Kind.ELEMENT;
  }

  double score() {
    return score;
  }

  /** Returns whether this bound is defined by exactly the given element. */
  boolean matches(double elementScore, View elementMember) {
    return kind == Kind.ELEMENT && elementScore == score && elementMember.contentEquals(member);
  }
}
