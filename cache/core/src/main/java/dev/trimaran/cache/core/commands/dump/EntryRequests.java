package dev.trimaran.cache.core.commands.dump;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;

/**
 * Converts a stored entry to the requests that recreate it. The requests overwrite any value that
 * the key already has. A string is converted to a {@code SET} request. If the entry has a soft TTL
 * (a time after which its value is considered stale), a {@code SOFTEXPIREAT} request follows. A
 * collection is converted to a {@code RESTORE} request. For large values, see {@link ValueSlices}.
 */
public final class EntryRequests {

  /** Receives the generated requests. */
  public interface Sink {

    /**
     * Starts a request. This call is followed by one call to {@code argument} for each of the
     * request's arguments.
     */
    void begin(int database, int arguments);

    void argument(byte[] bytes, int offset, int length);

    default void argument(byte[] bytes) {
      argument(bytes, 0, bytes.length);
    }
  }

  private static final byte[] DEL = "DEL".getBytes(US_ASCII);
  private static final byte[] SET = "SET".getBytes(US_ASCII);
  private static final byte[] PXAT = "PXAT".getBytes(US_ASCII);
  private static final byte[] SOFTEXPIREAT = "SOFTEXPIREAT".getBytes(US_ASCII);
  private static final byte[] RESTORE = "RESTORE".getBytes(US_ASCII);
  private static final byte[] NO_TTL = decimal(0);
  private static final byte[] REPLACE = "REPLACE".getBytes(US_ASCII);
  private static final byte[] ABSTTL = "ABSTTL".getBytes(US_ASCII);

  private final Serializer serializer = new Serializer();

  public void describe(Keyspace keys, long handle, Sink sink) {
    long expiryTime = keys.expiryTime(handle);
    boolean expires = expiryTime != Keyspace.NO_EXPIRY;
    if (keys.type(handle) != ValueType.STRING) {
      begin(RESTORE, 6, keys, handle, sink);
      sink.argument(expires ? decimal(expiryTime) : NO_TTL);
      View payload = serializer.serializeInPlace(keys.collection(handle));
      sink.argument(payload.array(), payload.offset(), payload.length());
      sink.argument(REPLACE);
      sink.argument(ABSTTL);
      return;
    }
    begin(SET, expires ? 5 : 3, keys, handle, sink);
    sink.argument(keys.array(handle), keys.offset(handle), keys.length(handle));
    if (expires) {
      sink.argument(PXAT);
      sink.argument(decimal(expiryTime));
    }
    long soft = keys.softTtls().get(handle);
    if (soft != Keyspace.NO_EXPIRY) {
      begin(SOFTEXPIREAT, 3, keys, handle, sink);
      sink.argument(decimal(soft));
    }
  }

  /** Writes the request that deletes a key. */
  public static void delete(DatabaseKey key, Sink sink) {
    sink.begin(key.database(), 2);
    sink.argument(DEL);
    sink.argument(key.bytes());
  }

  /** Starts a request by writing its command name and the key of an entry. */
  public static void begin(byte[] command, int arguments, Keyspace keys, long handle, Sink sink) {
    sink.begin(keys.number(), arguments);
    sink.argument(command);
    sink.argument(keys.keyArray(handle), keys.keyOffset(handle), keys.keyLength(handle));
  }

  public static byte[] decimal(long value) {
    return Long.toString(value).getBytes(US_ASCII);
  }
}
