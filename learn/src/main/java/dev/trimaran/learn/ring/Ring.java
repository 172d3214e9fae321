package dev.trimaran.learn.ring;

import java.util.List;

/**
 * Says which nodes hold a key. The class has a public constructor that takes {@link Positions}.
 *
 * <p>Each virtual node has a position, and so has each key. Clockwise means towards larger numbers,
 * and from the largest on to the smallest. Of virtual nodes at one position, that of the member
 * with the smaller name comes first.
 */
public interface Ring {

  /** Adds a member whose name is not in the ring. */
  void add(Member member);

  /** Removes a member that is in the ring. */
  void remove(String name);

  /** The member of the first virtual node at or after the key's position. The ring is not empty. */
  String owner(String key);

  /**
   * Week 6: the members that hold a key, {@code count} different ones or all. Walk clockwise from
   * the key, and take each member whose zone is not taken yet. If one round gives too few, go round
   * again and take each member that is not taken yet.
   */
  List<String> replicas(String key, int count);

  /**
   * Week 6: what to copy after one member has joined or left, so that all replicas hold the key. A
   * member that has left sends nothing.
   *
   * @param holders the key's replicas before the change; at least one of them is still there
   */
  List<Transfer> transfers(String key, int count, List<String> holders);
}
