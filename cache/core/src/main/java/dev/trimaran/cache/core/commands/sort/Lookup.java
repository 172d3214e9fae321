package dev.trimaran.cache.core.commands.sort;

import dev.trimaran.cache.core.commands.hash.HashValue;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.CommandMemory;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a {@code BY} or {@code GET} pattern of {@code SORT} for one element. The pattern {@code
 * #} yields the element itself. In other patterns, the star is replaced with the element to form a
 * key name. For the element {@code 7}, the pattern {@code w_*} yields the string stored at {@code
 * w_7}, and {@code w_*->name} yields the field {@code name} of the hash stored at {@code w_7}.
 */
final class Lookup {

  private final Keyspace keys;
  private final CommandMemory memory;

  Lookup(Keyspace keys, CommandMemory memory) {
    this.memory = memory;
    this.keys = keys;
  }

  byte @Nullable [] find(byte[] pattern, byte[] element) {
    if (pattern.length == 1 && pattern[0] == '#') {
      return element;
    }
    int star = SortRequest.indexOf(pattern, (byte) '*');
    if (star < 0) {
      return null;
    }
    int arrow = arrowAfter(pattern, star);
    int end = arrow < 0 ? pattern.length : arrow;
    memory.resizeResult((long) end + element.length);
    byte[] key = new byte[end - 1 + element.length];
    System.arraycopy(pattern, 0, key, 0, star);
    System.arraycopy(element, 0, key, star, element.length);
    System.arraycopy(pattern, star + 1, key, star + element.length, end - star - 1);
    long handle = keys.find(key, 0, key.length, Access.READ);
    if (handle == Keyspace.ABSENT) {
      return null;
    }
    return arrow < 0 ? string(handle) : field(handle, pattern, arrow + 2);
  }

  /**
   * Returns the index of the {@code ->} that precedes a field name, or -1 if there is none. An
   * arrow at the very end of the pattern counts as part of the key.
   */
  private static int arrowAfter(byte[] pattern, int star) {
    for (int i = star + 1; i + 2 < pattern.length; i++) {
      if (pattern[i] == '-' && pattern[i + 1] == '>') {
        return i;
      }
    }
    return -1;
  }

  private byte @Nullable [] string(long handle) {
    if (keys.type(handle) != ValueType.STRING) {
      return null;
    }
    int offset = keys.offset(handle);
    return memory.copy(new View().of(keys.array(handle), offset, keys.length(handle)));
  }

  private byte @Nullable [] field(long handle, byte[] pattern, int from) {
    if (keys.type(handle) != ValueType.HASH) {
      return null;
    }
    View value = new View();
    View field = new View().of(pattern, from, pattern.length - from);
    return ((HashValue) keys.collection(handle)).find(field, value) ? memory.copy(value) : null;
  }
}
