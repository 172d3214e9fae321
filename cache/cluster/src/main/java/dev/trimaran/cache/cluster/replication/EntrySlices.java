package dev.trimaran.cache.cluster.replication;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.commands.hash.HashValue;
import dev.trimaran.cache.core.commands.list.ListValue;
import dev.trimaran.cache.core.commands.set.SetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/**
 * Writes an entry as messages of a stream. A large collection goes in slices, so the copy answers
 * others between two of them. Only the last slice has the entry's version: a copy that has not got
 * all of them differs in its checksum.
 */
final class EntrySlices {

  private static final int SLICE_ELEMENTS = 2048;
  private static final byte[] DEL = "DEL".getBytes(US_ASCII);
  private static final byte[] PEXPIREAT = "PEXPIREAT".getBytes(US_ASCII);

  private final EntryRequests requests = new EntryRequests();
  private final Link link;
  private final int vnode;

  EntrySlices(Link link, int vnode) {
    this.link = link;
    this.vnode = vnode;
  }

  /** The message that removes a key. */
  static Wire removal(Wire out, int database, View key) {
    out.fixed(0).begin(database, 2);
    return out.bytes(DEL).bytes(key.array(), key.offset(), key.length());
  }

  void absent(int database, View key) {
    removal(link.begin(StreamMessages.ENTRY).number(vnode), database, key);
    link.end();
  }

  void entry(Keyspace keys, long place) {
    boolean isLarge =
        keys.type(place) != ValueType.STRING && keys.collection(place).size() > SLICE_ELEMENTS;
    if (!isLarge || !inSlices(keys, place)) {
      requests.describe(
          keys, place, link.begin(StreamMessages.ENTRY).number(vnode).fixed(keys.version(place)));
      link.end();
    }
  }

  /** False for a collection that no command makes element by element. */
  private boolean inSlices(Keyspace keys, long place) {
    switch (keys.collection(place)) {
      case ListValue list -> {
        Slicer slicer = new Slicer("RPUSH", 1, keys, place);
        list.forEach(element -> slicer.add(element, null));
      }
      case SetValue set -> {
        Slicer slicer = new Slicer("SADD", 1, keys, place);
        set.forEach((member, _) -> slicer.add(member, null));
      }
      case HashValue hash when !hash.hasTtls() ->
          hash.forEach(new Slicer("HSET", 2, keys, place)::add);
      case SortedSetValue set -> {
        Slicer slicer = new Slicer("ZADD", 2, keys, place);
        View score = new View();
        set.members().forEach((member, value) -> slicer.add(score.of(digits(value)), member));
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private static byte[] digits(double score) {
    return Double.isFinite(score)
        ? Double.toString(score).getBytes(US_ASCII)
        : Numbers.format(score);
  }

  /** Takes the elements of one collection. */
  private final class Slicer {
    private final byte[] command;
    private final int wordsEach;
    private final Keyspace keys;
    private final long place;
    private int left;
    private int leftInSlice;
    private Wire out = new Wire();

    Slicer(String command, int wordsEach, Keyspace keys, long place) {
      this.command = command.getBytes(US_ASCII);
      this.wordsEach = wordsEach;
      this.keys = keys;
      this.place = place;
      left = keys.collection(place).size();
      absent(
          keys.number(),
          new View().of(keys.keyArray(place), keys.keyOffset(place), keys.keyLength(place)));
    }

    void add(View first, @Nullable View second) {
      if (leftInSlice == 0) {
        leftInSlice = Math.min(left, SLICE_ELEMENTS);
        out =
            link.begin(StreamMessages.ENTRY)
                .number(vnode)
                .fixed(left == leftInSlice ? keys.version(place) : 0);
        EntryRequests.begin(command, 2 + wordsEach * leftInSlice, keys, place, out);
      }
      out.bytes(first.array(), first.offset(), first.length());
      if (second != null) {
        out.bytes(second.array(), second.offset(), second.length());
      }
      leftInSlice--;
      if (--left == 0 && keys.expiryTime(place) != Keyspace.NO_EXPIRY) {
        EntryRequests.begin(PEXPIREAT, 3, keys, place, out);
        out.bytes(EntryRequests.decimal(keys.expiryTime(place)));
      }
      if (leftInSlice == 0) {
        link.end();
      }
    }
  }
}
