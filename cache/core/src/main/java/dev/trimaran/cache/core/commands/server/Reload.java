package dev.trimaran.cache.core.commands.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.dump.Serializer;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Effects;
import dev.trimaran.cache.core.commands.spec.Handler;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * Implements {@code DEBUG RELOAD} and {@code DEBUG LOADAOF}. {@code RELOAD} serializes each value
 * in the snapshot format and replaces the value with the deserialized copy. It does not use the
 * disk, and needs extra memory for only one value at a time. {@code LOADAOF} first replays the
 * append-only log into temporary databases, and then replaces all live data with serialized and
 * deserialized copies of those databases' values.
 */
final class Reload {

  private static final int SCAN_BATCH = 1024;

  /** A value is serialized, copied into a request, decoded, and copied into a change record. */
  private static final int VALUE_COPIES = 7;

  private static final byte[] RESTORE = "RESTORE".getBytes(US_ASCII);
  private static final byte[] REPLACE = "REPLACE".getBytes(US_ASCII);
  private static final byte[] ABSTTL = "ABSTTL".getBytes(US_ASCII);
  private static final Set<String> IGNORED_OPTIONS = Set.of("MERGE", "NOFLUSH");
  private static final CommandException BAD_OPTION =
      new CommandException("ERR DEBUG RELOAD only supports the MERGE and NOFLUSH options.");

  private final Serializer serializer = new Serializer();
  private final Session session = new Session(0);
  private final Reply discardedReply = new Reply();
  private final Call call;
  private final Handler restore;

  private Reload(Call original, CommandTable table) {
    call = new Call(original.databases(), original.randomness(), new QuietEffects(table));
    CommandSpec spec = table.find(RESTORE, 0, RESTORE.length);
    restore =
        Objects.requireNonNull(spec == null ? null : spec.handler(), "RESTORE is not registered");
  }

  /**
   * Runs {@code DEBUG RELOAD}. The reload is reported as a database flush, so transactions that
   * watch a key fail and tracking clients drop their cached values.
   */
  static void run(Call call, CommandTable table) {
    for (int i = 2; i < call.count(); i++) {
      if (!IGNORED_OPTIONS.contains(call.arguments().text(i).toUpperCase(Locale.ROOT))) {
        throw BAD_OPTION;
      }
    }
    from(call.databases(), call, table);
  }

  /**
   * Replaces all entries in the live databases with copies of the entries in {@code sources}.
   * {@code DEBUG RELOAD} passes the live databases themselves as {@code sources}.
   */
  static void from(Databases sources, Call call, CommandTable table) {
    reserve(sources, call);
    Reload reload = new Reload(call, table);
    for (int number = 0; number < call.databases().count(); number++) {
      Keyspace keys = call.databases().database(number);
      Keyspace source = sources.database(number);
      call.effects().beforeFlush(keys, source);
      if (source != keys) {
        keys.clear();
      }
      reload.database(source, keys);
    }
    call.effects().flushed();
    call.reply().ok();
  }

  /**
   * Reserves the memory for the largest step in advance, because a reload must not stop halfway.
   */
  private static void reserve(Databases sources, Call call) {
    long[] maxValueBytes = {0};
    long maxBatchBytes = 0;
    for (int number = 0; number < sources.count(); number++) {
      Keyspace source = sources.database(number);
      long cursor = 0;
      do {
        long[] batchBytes = {0};
        cursor =
            source.scan(
                cursor,
                SCAN_BATCH,
                handle -> {
                  maxValueBytes[0] = Math.max(maxValueBytes[0], source.bytes(handle));
                  batchBytes[0] += source.keyLength(handle);
                });
        maxBatchBytes = Math.max(maxBatchBytes, batchBytes[0]);
      } while (cursor != 0);
    }
    long loadedBytes = sources == call.databases() ? 0 : sources.usedBytes();
    call.memory().reserve(loadedBytes + VALUE_COPIES * maxValueBytes[0] + maxBatchBytes);
  }

  private void database(Keyspace source, Keyspace keys) {
    session.database(keys.number());
    List<byte[]> batch = new ArrayList<>();
    long cursor = 0;
    do {
      batch.clear();
      cursor =
          source.scan(
              cursor,
              SCAN_BATCH,
              handle -> {
                int from = source.keyOffset(handle);
                batch.add(
                    new View().of(source.keyArray(handle), from, source.keyLength(handle)).copy());
              });
      batch.forEach(key -> entry(source, keys, key));
    } while (cursor != 0);
  }

  private void entry(Keyspace source, Keyspace keys, byte[] key) {
    long handle = source.find(key, 0, key.length, Access.PEEK);
    if (handle == Keyspace.ABSENT) {
      return; // The key has expired.
    }
    long soft = source.softTtls().get(handle);
    byte[] expiryTime = Long.toString(Math.max(0, source.expiryTime(handle))).getBytes(US_ASCII);
    byte[] payload = serializer.serialize(source, handle);
    Arguments request = Arguments.of(RESTORE, key, expiryTime, payload, REPLACE, ABSTTL);
    restore.run(call.begin(session, request, discardedReply, false));
    discardedReply.clear();
    if (soft != Keyspace.NO_EXPIRY) {
      keys.softTtls().set(keys.find(key, 0, key.length, Access.PEEK), soft);
    }
  }

  /**
   * Suppresses the change notifications that restoring a value would normally cause. Keyspace
   * events are still passed to periodic tasks, such as hash field expiry, because those tasks need
   * the events to keep their state up to date.
   */
  private record QuietEffects(CommandTable table) implements Effects {
    @Override
    public void modified(Keyspace keys, byte[] key, int offset, int length) {}

    @Override
    public void event(Keyspace keys, KeyEvent kind, String event, View key) {
      table.onEvent(keys, kind, event, key);
    }

    @Override
    public void beforeFlush(Keyspace keys, Keyspace by) {}

    @Override
    public void journal(int database, Arguments request) {}
  }
}
