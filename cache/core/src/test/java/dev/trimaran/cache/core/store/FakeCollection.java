package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;

/** A collection that has a memory size but no content. */
final class FakeCollection implements CollectionValue {

  private long bytes;

  FakeCollection(long bytes) {
    this.bytes = bytes;
  }

  void weigh(long bytes) {
    this.bytes = bytes;
  }

  @Override
  public ValueType type() {
    return ValueType.SET;
  }

  @Override
  public long bytes() {
    return bytes;
  }

  @Override
  public String encoding() {
    return "fake";
  }

  @Override
  public int size() {
    return 1;
  }

  @Override
  public CollectionValue copy() {
    return new FakeCollection(bytes);
  }
}
