package dev.trimaran.cache.core.commands.server;

import static dev.trimaran.cache.core.commands.spec.Flag.ADMIN;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.NO_MULTI;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.dump.Serializer;
import dev.trimaran.cache.core.commands.script.Libraries;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.CommandMemory;
import dev.trimaran.cache.core.store.rdb.Crc64;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import dev.trimaran.cache.core.store.rdb.RdbVersion;

/**
 * Exports all keys as an RDB file (Redis's snapshot format) for {@code redis-cli --rdb}. That tool
 * requests the file with the replication commands {@code REPLCONF} and {@code SYNC}. Redis
 * replication itself is not supported.
 */
final class Export {

  private static final Word RDB_ONLY = Word.of("RDB-ONLY");
  private static final CommandException NO_REPLICAS =
      new CommandException(
          "ERR replicas are not supported by this server; use redis-cli --rdb to export the data");
  private static final CommandException TOO_LARGE =
      new CommandException(
          "ERR the data set is too large for one reply; use trimaran cache export instead");

  private static final int SELECT_DB_OPCODE = 0xFE;
  private static final int EXPIRY_OPCODE = 0xFC;
  private static final int EOF_OPCODE = 0xFF;

  /**
   * The size of the footer (version and checksum) of a serialized value. The footer is stripped
   * from each value, because an RDB file stores the version and checksum only once.
   */
  private static final int FOOTER_BYTES = 10;

  private static final int SCAN_BATCH = 1024;

  /**
   * Limits the size of the exported file to 1/{@value} of the Java heap that is available for cache
   * entries. The limit is needed because two copies of the file briefly exist in memory.
   */
  private static final int MEMORY_DIVISOR = 6;

  private final Serializer serializer;
  private final CommandMemory memory;
  private final RdbOutput out = new RdbOutput();
  private final Reply file;

  /** The lowest RDB version that has all value types written so far. */
  private int version = RdbVersion.REDIS_7_0;

  private Export(Reply file, CommandMemory memory) {
    this.memory = memory;
    serializer = new Serializer(memory);
    this.file = file;
  }

  static void register(CommandTable table, Libraries libraries) {
    table.add(
        ServerCommands.spec("replconf", -1, "3.0.0", ADMIN, NOSCRIPT, LOADING, STALE)
            .docs(
                "With the arguments RDB-ONLY 1, makes SYNC export an RDB file. Replication is not"
                    + " supported.",
                "")
            .build(Export::configure));
    table.add(
        ServerCommands.spec("sync", 1, "1.0.0", ADMIN, NOSCRIPT, NO_MULTI)
            .docs("Returns all keys as an RDB file. Requires REPLCONF RDB-ONLY 1 first.", "")
            .build(call -> sync(call, libraries)));
  }

  private static void configure(Call call) {
    if (call.count() != 3 || !call.arguments().is(1, RDB_ONLY)) {
      throw NO_REPLICAS;
    }
    call.session().wantsExport(call.integer(2) == 1);
    call.reply().ok();
  }

  private static void sync(Call call, Libraries libraries) {
    if (!call.session().wantsExport()) {
      throw NO_REPLICAS;
    }
    Reply file = new Reply(call.databases().heapBudget() / MEMORY_DIVISOR);
    new Export(file, call.memory()).write(call.databases(), libraries);
    if (file.hasOverflowed()) {
      throw TOO_LARGE;
    }
    call.reply().raw(("$" + file.length() + "\r\n").getBytes(US_ASCII));
    call.reply().append(file);
  }

  private void write(Databases databases, Libraries libraries) {
    file.raw(RdbVersion.header(version));
    libraries.all().forEach(library -> put(new RdbOutput().library(library.code())));
    for (int number = 0; number < databases.count(); number++) {
      Keyspace keys = databases.database(number);
      if (keys.size() > 0) {
        put(out.type(SELECT_DB_OPCODE).length(number));
        long cursor = 0;
        do {
          cursor = keys.scan(cursor, SCAN_BATCH, handle -> entry(keys, handle));
        } while (cursor != 0 && !file.hasOverflowed());
      }
    }
    put(out.type(EOF_OPCODE));
    System.arraycopy(RdbVersion.header(version), 0, file.array(), 0, RdbVersion.HEADER_BYTES);
    long sum = Crc64.update(0, file.array(), 0, file.length());
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      file.raw(new byte[] {(byte) (sum >>> shift)});
    }
  }

  private void entry(Keyspace keys, long handle) {
    if (file.hasOverflowed()) {
      return;
    }
    if (keys.expiryTime(handle) != Keyspace.NO_EXPIRY) {
      put(out.type(EXPIRY_OPCODE).time(keys.expiryTime(handle)));
    }
    byte[] value = serializer.serialize(keys, handle);
    memory.reserve(2L * (value.length + keys.keyLength(handle))); // The file's buffer doubles.
    version = Math.max(version, RdbVersion.requiredBy(value[0]));
    put(
        out.type(value[0])
            .string(keys.keyArray(handle), keys.keyOffset(handle), keys.keyLength(handle)));
    file.raw(value, 1, value.length - 1 - FOOTER_BYTES);
  }

  private void put(RdbOutput output) {
    byte[] bytes = output.finish();
    file.raw(bytes, 0, bytes.length - FOOTER_BYTES);
  }
}
