package dev.trimaran.cache.node.persistence;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import dev.trimaran.cache.core.store.rdb.RdbVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads an RDB file of Redis or Valkey, and turns its keys into {@code RESTORE} requests. The file
 * is a {@code dump.rdb}, or the beginning of an append-only log.
 */
final class RedisSnapshot {

  private static final Logger LOG = LoggerFactory.getLogger(RedisSnapshot.class);

  /** Valkey's opcode for a slot migration in progress. Redis uses the code for key metadata. */
  private static final int SLOT_IMPORT = 0xF3;

  private static final int HASH_TEMPLATE = 0xF2;
  private static final int SLOT_SIZES = 0xF4;
  private static final int MODULE_STATE = 0xF7;
  private static final int IDLE = 0xF8;
  private static final int FREQUENCY = 0xF9;
  private static final int PROPERTY = 0xFA;
  private static final int DATABASE_SIZES = 0xFB;
  private static final int EXPIRE_TIME_MS = 0xFC;
  private static final int EXPIRE_TIME_S = 0xFD;
  private static final int DATABASE = 0xFE;
  private static final int END = 0xFF;

  /** Redis records the creation time after it has forked, so later writes may precede that time. */
  private static final long FORK_MARGIN_MS = 60_000;

  private final RdbStream in;
  private final HashTemplates templates;
  private final Replayer target;
  private final UnsupportedData unsupported;
  private int version;
  private long timeMs;
  private boolean usesCreationTime;
  private int database;
  private long keys;
  private long protectedKeys;

  // The following fields describe the next key.
  private long expiryMs;
  private boolean hasMetadata;

  /** The IDLETIME or FREQ option for {@code RESTORE}, if any. */
  private List<String> evictionOption = List.of();

  RedisSnapshot(RdbStream in, Replayer target, UnsupportedData unsupported) {
    this.in = in;
    templates = new HashTemplates(in);
    this.target = target;
    this.unsupported = unsupported;
  }

  /** Returns whether a file starts like an RDB file. */
  static boolean isAtStartOf(Disk disk, String name) throws IOException {
    DiskFile file = disk.open(name, Disk.IoQueue.BULK);
    try {
      byte[] magic = new byte[5];
      file.read(0, ByteBuffer.wrap(magic));
      return Set.of("REDIS", "VALKE").contains(new String(magic, US_ASCII));
    } finally {
      file.close();
    }
  }

  /**
   * Restores the keys as of the file's creation, because the commands that follow in a log may
   * extend the TTL of a key that would have expired by now. Returns the number of keys.
   *
   * @param defaultMs the time to use if the file does not record its creation time
   */
  long readAsCreated(long defaultMs) throws IOException {
    usesCreationTime = true;
    return read(defaultMs);
  }

  /** Returns the time as of which the keys were restored. */
  long timeMs() {
    return timeMs;
  }

  /** Restores the keys that have not expired by {@code nowMs}, and returns their number. */
  long read(long nowMs) throws IOException {
    timeMs = nowMs;
    version = RdbVersion.ofHeader(in.bytes(RdbVersion.HEADER_BYTES));
    if (version < 0) {
      throw in.damaged("the header is invalid");
    }
    for (int code = in.readByte(); code != END; code = in.readByte()) {
      readSection(code);
    }
    if (version >= RdbVersion.FIRST_WITH_CHECKSUM) {
      in.verifyChecksum();
    }
    if (protectedKeys > 0) {
      LOG.warn(
          "{} keys lose the protection of BLESS; to keep them from being evicted, use the policy"
              + " noeviction, or a volatile policy and no TTL",
          protectedKeys);
    }
    return keys;
  }

  private void readSection(int code) throws IOException {
    long offset = in.offset() - 1;
    boolean hasNewOpcodes = RdbVersion.isAfterRedis88(version);
    if (hasNewOpcodes && code == HASH_TEMPLATE) {
      templates.readTemplate();
      return;
    } else if (hasNewOpcodes && code == RdbType.NO_EVICTION) {
      protectedKeys++;
      return;
    }
    switch (code) {
      case DATABASE -> database = Math.clamp(in.length(), 0, Integer.MAX_VALUE);
      case EXPIRE_TIME_MS -> expiryMs = Math.max(1, in.readLittleEndian(8));
      case EXPIRE_TIME_S -> expiryMs = Math.max(1, in.readLittleEndian(4) * 1000);
      case IDLE -> evictionOption = List.of("IDLETIME", Long.toString(Math.max(0, in.length())));
      case FREQUENCY -> evictionOption = List.of("FREQ", Integer.toString(in.readByte()));
      case PROPERTY -> readProperty();
      case DATABASE_SIZES -> in.skipLengths(2);
      case SLOT_SIZES -> in.skipLengths(3);
      case MODULE_STATE -> {
        unsupported.add("global state of the module type " + RdbType.moduleName(in.length()), null);
        RdbValues.skipModuleData(in);
      }
      case SLOT_IMPORT -> skipSlotImportOrMetadata();
      case RdbOutput.LIBRARY -> {
        byte[] source = in.string();
        replay(
            Arguments.of(ascii("FUNCTION"), ascii("LOAD"), ascii("REPLACE"), source),
            offset,
            () -> "a function library");
      }
      default -> {
        readKey(code, offset);
        expiryMs = 0;
        hasMetadata = false;
        evictionOption = List.of();
      }
    }
  }

  private void readProperty() throws IOException {
    String name = new String(in.string(), US_ASCII);
    String value = new String(in.string(), US_ASCII);
    if (usesCreationTime && name.equals("ctime") && value.matches("[0-9]{10}")) {
      timeMs = Long.parseLong(value) * 1000 - FORK_MARGIN_MS;
    }
  }

  private void skipSlotImportOrMetadata() throws IOException {
    if (RdbVersion.isValkey(version)) {
      in.skipStrings(1);
      in.skipLengths(2 * in.length());
      return;
    }
    hasMetadata = true;
    for (long classes = in.length(); classes > 0; classes--) {
      in.skip(Integer.BYTES);
      RdbValues.skipModuleData(in);
    }
  }

  private void readKey(int type, long offset) throws IOException {
    String newType = RdbVersion.newType(type, version);
    if (newType != null) {
      throw in.failure(
          offset,
          "the file contains the unsupported "
              + newType
              + ", whose length is unknown; use 'trimaran import' on the running server, which can"
              + " skip such keys");
    }
    byte[] key = in.string();
    String kind = null;
    byte[] payload;
    if (type >= RdbType.COMPACT_HASH_LISTPACK && type <= RdbType.COMPACT_HASH_WITH_ID) {
      payload = templates.readHash(type);
    } else {
      in.startPayload();
      kind = RdbValues.skip(in, type, version, key);
      payload = in.finishPayload(type, version);
    }
    if (expiryMs != 0 && expiryMs <= timeMs) {
      return;
    }
    if (hasMetadata) {
      unsupported.add("module metadata", key);
    }
    if (kind != null) {
      unsupported.add(kind, key);
      return;
    }
    List<byte[]> arguments =
        new ArrayList<>(List.of(ascii("RESTORE"), key, ascii(Long.toString(expiryMs)), payload));
    arguments.addAll(List.of(ascii("REPLACE"), ascii("ABSTTL")));
    evictionOption.forEach(text -> arguments.add(ascii(text)));
    replay(
        Arguments.of(arguments.toArray(byte[][]::new)),
        offset,
        () -> "the key " + RdbStream.quote(key));
    keys++;
  }

  private void replay(Arguments request, long offset, Supplier<String> subject) throws IOException {
    try {
      target.replay(timeMs, database, request);
    } catch (IllegalStateException e) {
      throw in.failure(offset, "loading " + subject.get() + " failed: " + e.getMessage());
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(US_ASCII);
  }
}
