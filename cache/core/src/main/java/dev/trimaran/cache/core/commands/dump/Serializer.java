package dev.trimaran.cache.core.commands.dump;

import dev.trimaran.cache.core.commands.hash.HashValue;
import dev.trimaran.cache.core.commands.list.ListValue;
import dev.trimaran.cache.core.commands.set.SetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.commands.stream.StreamPayload;
import dev.trimaran.cache.core.commands.stream.StreamValue;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.CommandMemory;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import dev.trimaran.cache.core.store.rdb.RdbVersion;

/**
 * Serializes values in RDB, the format that Redis uses for {@code DUMP}. Each value is written in
 * the plain encoding of its type, rather than in a compact encoding.
 */
public final class Serializer {

  private final RdbOutput out;

  public Serializer() {
    out = new RdbOutput();
  }

  /** Creates a serializer whose buffers count as a command's result. */
  public Serializer(CommandMemory memory) {
    out = new RdbOutput(memory::resizeResult);
  }

  /** Returns the {@code DUMP} payload of a value. The serializer can be reused afterward. */
  public byte[] serialize(Keyspace keys, long handle) {
    if (keys.type(handle) == ValueType.STRING) {
      return serialize(keys.array(handle), keys.offset(handle), keys.length(handle));
    }
    return serialize(keys.collection(handle));
  }

  byte[] serialize(byte[] string, int offset, int length) {
    return out.type(RdbType.STRING).string(string, offset, length).finish();
  }

  byte[] serialize(CollectionValue value) {
    write(value);
    return out.finish();
  }

  /** Returns a payload that is valid until the next call. A snapshot thus creates no garbage. */
  View serializeInPlace(CollectionValue value) {
    write(value);
    return out.finishInPlace(RdbVersion.REDIS_7_0);
  }

  private void write(CollectionValue value) {
    switch (value.type()) {
      case STRING -> throw new IllegalArgumentException("a string is not a collection");
      case HASH -> hash((HashValue) value);
      case SET -> set((SetValue) value);
      case LIST -> list((ListValue) value);
      case SORTED_SET -> sortedSet((SortedSetValue) value);
      case STREAM -> StreamPayload.write((StreamValue) value, out);
    }
  }

  private void hash(HashValue hash) {
    if (hash.hasTtls()) {
      hashWithTtls(hash);
      return;
    }
    out.type(RdbType.HASH).length(hash.size());
    hash.forEach((field, value) ->
        out.string(field.array(), field.offset(), field.length())
            .string(value.array(), value.offset(), value.length()));
  }

  /**
   * Writes a hash that has field TTLs. The earliest expiry time is written once. Each field then
   * stores {@code expiryTime - earliest + 1}, or 0 if the field has no TTL.
   */
  private void hashWithTtls(HashValue hash) {
    long earliest = hash.nextExpiryTime();
    out.type(RdbType.HASH_WITH_TTLS).time(earliest).length(hash.size());
    hash.forEach((field, value) -> {
      long expiryTime = hash.expiryTime(field);
      out.longLength(expiryTime == Keyspace.NO_EXPIRY ? 0 : expiryTime - earliest + 1)
          .string(field.array(), field.offset(), field.length())
          .string(value.array(), value.offset(), value.length());
    });
  }

  private void set(SetValue set) {
    out.type(RdbType.SET).length(set.size());
    set.forEach((member, value) -> out.string(member.array(), member.offset(), member.length()));
  }

  private void list(ListValue list) {
    out.type(RdbType.LIST).length(list.size());
    list.forEach(element -> out.string(element.array(), element.offset(), element.length()));
  }

  private void sortedSet(SortedSetValue set) {
    out.type(RdbType.SORTED_SET).length(set.size());
    set.members()
        .forEach((member, score) ->
            out.string(member.array(), member.offset(), member.length()).number(score));
  }
}
