package dev.trimaran.cache.node.persistence;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports the file {@code dump.rdb} from the cache's data directory at startup. The file is
 * imported only if the directory contains no Trimaran logs or snapshots. It can be a Redis
 * snapshot, or a Trimaran snapshot that has been copied to that name. The file is never modified.
 * The snapshots of several cluster nodes can be imported together, as {@code dump*.rdb}; see {@link
 * BackupFiles}.
 */
final class RedisFile {

  /** Redis's name for its snapshot. */
  static final String NAME = "dump.rdb";

  /** The names under which Trimaran snapshots are imported. */
  private static final String NAMES = "dump.*\\.rdb";

  private static final Logger LOG = LoggerFactory.getLogger(RedisFile.class);
  private static final String REDIS_LOG_DIRECTORY = "appendonlydir";
  private static final byte[] MAGIC = "REDIS".getBytes(US_ASCII);
  private static final int MAX_REPORTED_KEYS = 5;

  private final RdbStream in;
  private final Replayer target;
  private final long nowMs;
  private final List<String> skippedKeys = new ArrayList<>();
  private long keys;
  private long skipped;

  private RedisFile(RdbStream in, Replayer target, long nowMs) {
    this.in = in;
    this.target = target;
    this.nowMs = nowMs;
  }

  /**
   * Reads the file and passes {@code target} the requests that recreate its keys. This method
   * blocks until the whole file has been read.
   *
   * @param shouldImport whether the cache has no files of its own; if false, this method only logs
   *     that the file is ignored
   * @return whether the file was read
   */
  static boolean read(Disk disk, boolean shouldImport, Replayer target, long nowMs)
      throws IOException {
    List<String> names =
        disk.list("").stream().filter(name -> name.matches(NAMES)).sorted().toList();
    if (names.isEmpty()) {
      if (shouldImport && !disk.list(REDIS_LOG_DIRECTORY).isEmpty()) {
        LOG.warn(
            "{}/{} is a Redis append-only log, which cannot be imported; run SAVE in Redis and copy"
                + " its {} here",
            disk.place(),
            REDIS_LOG_DIRECTORY,
            NAME);
      }
      return false;
    }
    if (!shouldImport) {
      LOG.info(
          "{}/{} is not read because the cache's own files (cache-*) take precedence",
          disk.place(),
          String.join(", ", names));
      return false;
    }
    List<String> snapshots = new ArrayList<>();
    for (String name : names) {
      if (!isRedisFormat(disk, name)) {
        snapshots.add(name);
      } else if (!name.equals(NAME)) {
        LOG.warn("{} is not read: a Redis snapshot must be named {}", disk.describe(name), NAME);
      }
    }
    if (names.contains(NAME) && !snapshots.contains(NAME)) {
      if (!snapshots.isEmpty()) {
        throw BackupFiles.cannotCombine(disk, names, NAME + " was written by Redis");
      }
      readRedisFormat(disk, target, nowMs);
      return true;
    }
    if (!snapshots.isEmpty()) {
      BackupFiles.read(disk, snapshots, target);
    }
    return !snapshots.isEmpty();
  }

  private static boolean isRedisFormat(Disk disk, String name) throws IOException {
    DiskFile file = disk.open(name, Disk.IoQueue.BULK);
    try {
      ByteBuffer magic = ByteBuffer.allocate(MAGIC.length);
      file.read(0, magic);
      return magic.flip().equals(ByteBuffer.wrap(MAGIC));
    } finally {
      file.close();
    }
  }

  private static void readRedisFormat(Disk disk, Replayer target, long nowMs) throws IOException {
    DiskFile file = disk.open(NAME, Disk.IoQueue.BULK);
    try {
      new RedisFile(new RdbStream(file, disk.describe(NAME)), target, nowMs).read(disk.place());
    } finally {
      file.close();
    }
  }

  private void read(String place) throws IOException {
    in.skip(MAGIC.length + 4);
    int database = 0;
    long expiryMs = 0;
    List<String> evictionOption = List.of();
    while (true) {
      int code = in.readByte();
      switch (code) {
        case RdbStream.DATABASE -> database = (int) in.length();
        case RdbStream.EXPIRE_TIME_MS -> expiryMs = in.readLittleEndian(8);
        case RdbStream.EXPIRE_TIME_S -> expiryMs = in.readLittleEndian(4) * 1000;
        case RdbStream.IDLE ->
            evictionOption = List.of("IDLETIME", Long.toString(Math.max(0, in.length())));
        case RdbStream.FREQUENCY ->
            evictionOption = List.of("FREQ", Integer.toString(in.readByte()));
        case RdbStream.FUNCTION ->
            target.replay(
                nowMs,
                0,
                Arguments.of(ascii("FUNCTION"), ascii("LOAD"), ascii("REPLACE"), in.string()));
        case RdbStream.END -> {
          in.checkEnd();
          logResult(place);
          return;
        }
        default -> {
          if (!in.skipMetadata(code)) {
            key(database, expiryMs, evictionOption, code);
            evictionOption = List.of();
            expiryMs = 0;
          }
        }
      }
    }
  }

  /**
   * Reads one key. {@code evictionOption} is the IDLETIME or FREQ option for {@code RESTORE}, if
   * any.
   */
  private void key(int database, long expiryMs, List<String> evictionOption, int type)
      throws IOException {
    byte[] key = in.string();
    in.record();
    boolean supported = in.value(type, key);
    if (expiryMs != 0 && expiryMs <= nowMs) {
      return;
    }
    if (!supported) {
      skipped++;
      if (skippedKeys.size() < MAX_REPORTED_KEYS) {
        skippedKeys.add(new String(key, UTF_8));
      }
      return;
    }
    byte[] payload = new RdbOutput().type(type).raw(in.recorded(), in.recordedLength()).finish();
    List<byte[]> arguments =
        new ArrayList<>(List.of(ascii("RESTORE"), key, ascii(Long.toString(expiryMs)), payload));
    arguments.addAll(List.of(ascii("REPLACE"), ascii("ABSTTL")));
    evictionOption.forEach(text -> arguments.add(ascii(text)));
    target.replay(nowMs, database, Arguments.of(arguments.toArray(byte[][]::new)));
    keys++;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(US_ASCII);
  }

  private void logResult(String place) {
    LOG.info("imported {} keys from the Redis snapshot {}/{}", keys, place, NAME);
    if (skipped > 0) {
      LOG.warn(
          "skipped keys in {} whose types are unsupported (such as module types): {} in total,"
              + " including {}",
          NAME,
          skipped,
          skippedKeys);
    }
  }
}
