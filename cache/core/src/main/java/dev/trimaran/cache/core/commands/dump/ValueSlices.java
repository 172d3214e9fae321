package dev.trimaran.cache.core.commands.dump;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.commands.hash.HashValue;
import dev.trimaran.cache.core.commands.list.ListValue;
import dev.trimaran.cache.core.commands.set.SetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.commands.spec.RequestBuilder;
import dev.trimaran.cache.core.commands.stream.StreamSlices;
import dev.trimaran.cache.core.commands.stream.StreamValue;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.text.Numbers;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.ranked.RankedMembers;
import java.util.ArrayDeque;

/**
 * A cursor that converts a large entry to ordinary requests, one slice of about {@link
 * RequestBuilder#SLICE_BYTES} at a time. Snapshots and resyncs use it so that they never hold a
 * second copy of the value. A single element is never split.
 *
 * <p>The first slice deletes the key. The last slice has no elements: it sets the TTLs, and always
 * modifies the entry, so the receiver can give the entry its version at that point.
 *
 * <p>The entry must not be modified between two slices, except that a hash may lose fields. Its
 * handle may change.
 */
public final class ValueSlices {

  /** A string is sent with one {@code SET} up to this size. */
  private static final int MAX_UNSLICED_STRING_BYTES = 4 * RequestBuilder.SLICE_BYTES;

  /** A temporary expiry time for modifying an entry that has no TTL; it is in the year 4199. */
  private static final long DISTANT_FUTURE_MS = 1L << 46;

  private static final int MAX_FIELDS_PER_SCAN = 256;

  private enum State {
    FIRST,
    ELEMENTS,
    LAST,
    DONE
  }

  private interface Elements {

    /** Writes the next slice. Returns whether more elements follow. */
    boolean write(RequestBuilder out);
  }

  private final Elements elements;
  private State state = State.FIRST;

  /** Starts the conversion of an entry for which {@link #isLarge} is true. */
  public ValueSlices(Keyspace keys, long handle) {
    elements =
        keys.type(handle) == ValueType.STRING
            ? new StringElements()
            : elementsOf(keys.collection(handle));
  }

  /** Starts the conversion of a large collection that is not in the store. */
  public ValueSlices(CollectionValue value) {
    elements = elementsOf(value);
  }

  private static Elements elementsOf(CollectionValue value) {
    return switch (value.type()) {
      case STRING -> throw new IllegalArgumentException("a string is not a collection");
      case LIST -> list((ListValue) value);
      case SET -> set((SetValue) value);
      case SORTED_SET -> sortedSet((SortedSetValue) value);
      case HASH -> new HashElements((HashValue) value);
      case STREAM -> new StreamSlices((StreamValue) value)::write;
    };
  }

  /** Returns whether an entry is written in slices rather than by {@link EntryRequests}. */
  public static boolean isLarge(Keyspace keys, long handle) {
    if (keys.type(handle) == ValueType.STRING) {
      return keys.length(handle) > MAX_UNSLICED_STRING_BYTES;
    }
    return keys.collection(handle).bytes() > RequestBuilder.SLICE_BYTES
        && !(keys.collection(handle) instanceof StreamValue stream
            && !StreamSlices.supports(stream));
  }

  /** Returns whether the next slice completes the entry. */
  public boolean isAtLastSlice() {
    return state == State.LAST;
  }

  public boolean isDone() {
    return state == State.DONE;
  }

  /** Writes the next slice. */
  public void write(Keyspace keys, long handle, EntryRequests.Sink sink) {
    long softMs = Keyspace.NO_EXPIRY;
    if (elements instanceof StringElements string) {
      string.value.of(keys.array(handle), keys.offset(handle), keys.length(handle));
      softMs = keys.softTtls().get(handle);
    }
    write(DatabaseKey.of(keys, handle), keys.expiryTime(handle), softMs, sink);
  }

  /** Writes the next slice of a collection that is not in the store. */
  public void write(DatabaseKey key, long expiryMs, EntryRequests.Sink sink) {
    write(key, expiryMs, Keyspace.NO_EXPIRY, sink);
  }

  private void write(DatabaseKey key, long expiryMs, long softMs, EntryRequests.Sink sink) {
    Checks.that(!isDone(), "no slice follows the last slice");
    RequestBuilder out =
        new RequestBuilder(
            new View().of(key.bytes()),
            request -> {
              sink.begin(key.database(), request.size());
              request.forEach(each -> sink.argument(each.array(), each.offset(), each.length()));
            });
    if (state == State.LAST) {
      writeTtls(expiryMs, softMs, out);
      state = State.DONE;
      return;
    }
    if (state == State.FIRST) {
      out.begin("DEL").end();
    }
    state = elements.write(out) ? State.ELEMENTS : State.LAST;
  }

  private static void writeTtls(long expiryMs, long softMs, RequestBuilder out) {
    if (expiryMs == Keyspace.NO_EXPIRY) {
      out.begin("PEXPIREAT").number(DISTANT_FUTURE_MS).end();
      out.begin("PERSIST").end();
    } else {
      out.begin("PEXPIREAT").number(expiryMs).end();
    }
    if (softMs != Keyspace.NO_EXPIRY) {
      out.begin("SOFTEXPIREAT").number(softMs).end();
    }
  }

  private static Elements list(ListValue list) {
    ListValue.Cursor cursor = list.cursor(0, true);
    View element = new View();
    return out -> {
      out.begin("RPUSH");
      do {
        out.add(cursor.view(element));
        cursor.advance();
      } while (cursor.isValid() && out.hasRoom());
      out.end();
      return cursor.isValid();
    };
  }

  private static Elements set(SetValue set) {
    SetValue.Cursor cursor = set.cursor();
    View member = new View();
    cursor.next(member);
    return out -> {
      out.begin("SADD");
      boolean hasMore;
      do {
        out.add(member);
        hasMore = cursor.next(member);
      } while (hasMore && out.hasRoom());
      out.end();
      return hasMore;
    };
  }

  private static Elements sortedSet(SortedSetValue set) {
    RankedMembers.Cursor cursor = set.members().ascending(0);
    View member = new View();
    cursor.next(member);
    return out -> {
      out.begin("ZADD");
      boolean hasMore;
      do {
        double score = cursor.score();
        if (Double.isFinite(score)) {
          out.word(Double.toString(score));
        } else {
          out.add(Numbers.format(score));
        }
        out.add(member);
        hasMore = cursor.next(member);
      } while (hasMore && out.hasRoom());
      out.end();
      return hasMore;
    };
  }

  /** Writes the end of the string first, so that the receiver allocates the string only once. */
  private static final class StringElements implements Elements {
    /** Set before each slice, because the store may move the string. */
    private final View value = new View();

    private int remaining = -1;

    @Override
    public boolean write(RequestBuilder out) {
      int end = remaining < 0 ? value.length() : remaining;
      remaining = Math.max(0, end - RequestBuilder.SLICE_BYTES);
      out.begin("SETRANGE").number(remaining);
      out.add(new View().of(value.array(), value.offset() + remaining, end - remaining));
      out.end();
      return remaining > 0;
    }
  }

  /** Uses the cursor of {@code HSCAN}, which stays valid when fields expire between two slices. */
  private static final class HashElements implements Elements {
    private final HashValue hash;
    private final ArrayDeque<byte[]> fields = new ArrayDeque<>();
    private final View field = new View();
    private final View value = new View();
    private long cursor;
    private boolean scanned;

    HashElements(HashValue hash) {
      this.hash = hash;
    }

    @Override
    public boolean write(RequestBuilder out) {
      ArrayDeque<byte[]> expiring = new ArrayDeque<>();
      boolean isEmpty = true;
      while ((isEmpty || out.hasRoom()) && hasMore()) {
        byte[] name = fields.remove();
        if (hash.find(field.of(name), value)) {
          (isEmpty ? out.begin("HSET") : out).add(name).add(value);
          isEmpty = false;
          if (hash.expiryTime(field) != Keyspace.NO_EXPIRY) {
            expiring.add(name);
          }
        }
      }
      if (!isEmpty) {
        out.end();
      }
      for (byte[] name : expiring) {
        out.begin("HPEXPIREAT").number(hash.expiryTime(field.of(name)));
        out.word("FIELDS").number(1).add(name).end();
      }
      return hasMore();
    }

    private boolean hasMore() {
      while (fields.isEmpty() && !scanned) {
        long perSlice = (long) RequestBuilder.SLICE_BYTES * hash.size() / hash.bytes();
        int count = Math.clamp(perSlice, 1, MAX_FIELDS_PER_SCAN);
        cursor = hash.scan(cursor, count, (name, value) -> fields.add(name.copy()));
        scanned = cursor == 0;
      }
      return !fields.isEmpty();
    }
  }
}
