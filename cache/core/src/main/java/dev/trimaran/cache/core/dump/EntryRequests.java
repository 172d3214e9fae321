package dev.trimaran.cache.core.dump;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.ValueType;

/**
 * Converts an entry to the requests that recreate it, regardless of the key's previous value. A
 * string becomes {@code SET}, followed by {@code SOFTEXPIREAT} if it has a soft TTL. A collection
 * becomes {@code RESTORE}.
 */
public final class EntryRequests {

  /** Receives the generated requests. */
  public interface Sink {

    /** Starts a request. The given number of {@code argument} calls follows. */
    void begin(int database, int arguments);

    void argument(byte[] bytes, int offset, int length);

    default void argument(byte[] bytes) {
      argument(bytes, 0, bytes.length);
    }
  }

  private static final byte[] SET = "SET".getBytes(US_ASCII);
  private static final byte[] PXAT = "PXAT".getBytes(US_ASCII);
  private static final byte[] SOFTEXPIREAT = "SOFTEXPIREAT".getBytes(US_ASCII);
  private static final byte[] RESTORE = "RESTORE".getBytes(US_ASCII);
  private static final byte[] REPLACE = "REPLACE".getBytes(US_ASCII);
  private static final byte[] ABSTTL = "ABSTTL".getBytes(US_ASCII);

  private final Serializer serializer = new Serializer();

  public void describe(Keyspace keys, long place, Sink sink) {
    long deadline = keys.deadline(place);
    boolean mortal = deadline != Keyspace.NO_DEADLINE;
    if (keys.type(place) != ValueType.STRING) {
      begin(RESTORE, 6, keys, place, sink);
      sink.argument(decimal(mortal ? deadline : 0));
      sink.argument(serializer.serialize(keys, place));
      sink.argument(REPLACE);
      sink.argument(ABSTTL);
      return;
    }
    begin(SET, mortal ? 5 : 3, keys, place, sink);
    sink.argument(keys.array(place), keys.offset(place), keys.length(place));
    if (mortal) {
      sink.argument(PXAT);
      sink.argument(decimal(deadline));
    }
    long soft = keys.soft().get(place);
    if (soft != Keyspace.NO_DEADLINE) {
      begin(SOFTEXPIREAT, 3, keys, place, sink);
      sink.argument(decimal(soft));
    }
  }

  /** Starts a request by writing its command name and the key of an entry. */
  public static void begin(byte[] command, int arguments, Keyspace keys, long place, Sink sink) {
    sink.begin(keys.number(), arguments);
    sink.argument(command);
    sink.argument(keys.keyArray(place), keys.keyOffset(place), keys.keyLength(place));
  }

  public static byte[] decimal(long value) {
    return Long.toString(value).getBytes(US_ASCII);
  }
}
