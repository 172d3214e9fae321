package dev.trimaran.learn.ring;

import java.util.List;

/**
 * A consistent hashing ring, which determines the members that store a key. Your class needs a
 * public constructor that takes {@link Positions}.
 *
 * <p>Every virtual node and every key has a position. Clockwise means toward larger numbers,
 * wrapping around from the largest to the smallest. If several virtual nodes have the same
 * position, they are ordered by member name.
 */
public interface Ring {

  /** Adds a member whose name is not in the ring. */
  void add(Member member);

  /** Removes a member that is in the ring. */
  void remove(String name);

  /**
   * Returns the member that owns the first virtual node at or after the key's position. You can
   * assume that the ring is not empty.
   */
  String owner(String key);

  /**
   * Returns the {@code count} distinct members that store a key, or all members if there are fewer
   * (week 6). Walk clockwise from the key, and select each member whose zone is not represented
   * yet. If one full circle yields too few members, go around again and select each member that is
   * not selected yet.
   */
  List<String> replicas(String key, int count);

  /**
   * Returns the transfers that bring a key to all of its replicas after one member has joined or
   * left (week 6). A member that has left cannot send anything.
   *
   * @param holders the key's replicas before the change; at least one of them is still in the ring
   */
  List<Transfer> transfers(String key, int count, List<String> holders);
}
