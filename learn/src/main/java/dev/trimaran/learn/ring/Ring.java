package dev.trimaran.learn.ring;

import java.util.List;

/**
 * A consistent hashing ring, which determines which members (servers) store a key. Your class needs
 * a public constructor that takes a {@link Positions} object.
 *
 * <p>The ring is the range of all {@code long} values, with the largest value followed by the
 * smallest. <em>Clockwise</em> means toward larger values. Each key has one position on the ring.
 * Each member has several positions, called its <em>virtual nodes</em>. If several virtual nodes
 * have the same position, they are ordered by member name.
 */
public interface Ring {

  /** Adds a member. You can assume that no member with the same name is in the ring. */
  void add(Member member);

  /** Removes a member. You can assume that the member is in the ring. */
  void remove(String name);

  /**
   * Returns the member that owns the first virtual node at or after the key's position. You can
   * assume that the ring is not empty.
   */
  String owner(String key);

  /**
   * Returns the names of the {@code count} distinct members that store a key. If the ring has fewer
   * than {@code count} members, returns all members. You implement this method in week 6.
   *
   * <p>Select the members in two passes, and stop as soon as you have enough. In the first pass,
   * walk clockwise once around the ring, starting at the key. Select a member only if you have not
   * yet selected a member from the same zone. In the second pass, walk around the ring again, and
   * select the members that you skipped.
   */
  List<String> replicas(String key, int count);

  /**
   * Returns the data transfers that are needed after one member has joined or left. Afterwards,
   * every member returned by {@link #replicas} must have the key's data. Each sender must already
   * have the data and must still be in the ring. You implement this method in week 6.
   *
   * @param holders the members that stored the key before the change; at least one of them is still
   *     in the ring
   */
  List<Transfer> transfers(String key, int count, List<String> holders);
}
