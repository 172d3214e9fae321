package dev.trimaran.learn.ring;

/** The hash function. A position is any {@code long}, negative ones too. */
public interface Positions {

  long ofKey(String key);

  long ofVirtualNode(String member, int number);
}
