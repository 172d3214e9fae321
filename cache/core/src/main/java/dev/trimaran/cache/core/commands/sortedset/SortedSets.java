package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/** Finds sorted sets, stores them, and writes them as replies. */
public final class SortedSets {

  private SortedSets() {}

  /** Returns the sorted set at a key, or null if the key does not exist. */
  public static @Nullable SortedSetValue find(Call call, int key, Access access) {
    long handle = call.find(key, access, ValueType.SORTED_SET);
    return handle == Keyspace.ABSENT ? null : (SortedSetValue) call.keys().collection(handle);
  }

  public static SortedSetValue empty(Call call) {
    return new SortedSetValue(call.randomness().nextLong());
  }

  /**
   * Stores {@code result} under a key, replacing any existing value. If {@code result} is empty,
   * deletes the key instead.
   */
  public static void replace(Call call, int key, SortedSetValue result, String event) {
    long handle = call.find(key, Access.WRITE);
    if (result.size() > 0) {
      call.put(key, result, Keyspace.NO_EXPIRY);
      call.changed(KeyEvent.SORTED_SET, event, key);
    } else if (handle != Keyspace.ABSENT) {
      call.changed(KeyEvent.GENERIC, "del", key);
      call.keys().remove(handle);
    }
  }

  /** Writes the header of an array of members, optionally with scores. */
  static void writeHeader(Reply reply, int members, boolean withScores) {
    reply.array(withScores && !reply.resp3() ? 2 * members : members);
  }

  /** Writes a member and optionally its score. In RESP3, the pair is a nested array. */
  static void writeElement(Reply reply, View member, double score, boolean withScores) {
    if (withScores && reply.resp3()) {
      reply.array(2);
    }
    reply.bulk(member.array(), member.offset(), member.length());
    if (withScores) {
      reply.number(score);
    }
  }
}
