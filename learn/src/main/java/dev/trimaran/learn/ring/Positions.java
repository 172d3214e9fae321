package dev.trimaran.learn.ring;

/**
 * The hash function that places keys and virtual nodes on the ring. A position can be any {@code
 * long}, including negative values.
 */
public interface Positions {

  /** Returns the position of a key. */
  long ofKey(String key);

  /** Returns the position of a member's virtual node, numbered from 0. */
  long ofVirtualNode(String member, int number);
}
