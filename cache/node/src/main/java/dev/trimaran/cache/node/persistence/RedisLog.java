package dev.trimaran.cache.node.persistence;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.core.commands.dump.Payloads;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.rdb.Crc64;
import dev.trimaran.cache.core.store.rdb.RdbInput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Replays the append-only log of Redis or Valkey. Since Redis 7.0, the log is a directory with a
 * manifest, a base file and incremental files; earlier versions wrote a single file. A file is an
 * optional {@link RedisSnapshot} followed by commands.
 *
 * <p>The log has no timestamps, but records every expiration as a deletion. The commands therefore
 * run at a time before the first of them, and nothing expires until the replay has ended.
 */
final class RedisLog {

  private static final String DIRECTORY = "appendonlydir";
  private static final String SINGLE_FILE = "appendonly.aof";

  /** A time before the first release of Redis, for a log whose creation time is unknown. */
  private static final long EARLIEST_MS = 1_000_000_000_000L;

  private static final int MAX_LINE_BYTES = 1024;

  private static final Pattern MANIFEST_LINE =
      Pattern.compile("file \"?([^/\"]+)\"? seq [0-9]+ type ([bhi])( .*)?");

  /**
   * The write commands of modules, vector sets, arrays and path hashes. Each names its key first.
   */
  private static final Pattern UNSUPPORTED_COMMANDS =
      Pattern.compile(".+\\..+|V(ADD|REM|SETATTR)|AR[A-Z]+|PH[A-Z]+");

  private final Disk disk;
  private final Replayer target;
  private final UnsupportedData unsupported;
  private final long nowMs;
  private long timeMs = EARLIEST_MS;
  private int database;
  private boolean isInTransaction;
  private long keys;
  private long commands;

  RedisLog(Disk disk, Replayer target, UnsupportedData unsupported, long nowMs) {
    this.disk = disk;
    this.target = target;
    this.unsupported = unsupported;
    this.nowMs = nowMs;
  }

  /** Returns the name of the log's directory or file, or null if there is no log. */
  static @Nullable String find(Disk disk) throws IOException {
    if (!disk.list(DIRECTORY).isEmpty()) {
      return DIRECTORY;
    }
    return disk.exists(SINGLE_FILE) ? SINGLE_FILE : null;
  }

  /** Replays the log that {@link #find} has returned, and describes the amount of data. */
  String read(String log) throws IOException {
    for (String name : log.equals(DIRECTORY) ? listedFiles() : List.of(log)) {
      try (RdbStream in = new RdbStream(disk, name)) {
        if (RedisSnapshot.isAtStartOf(disk, name)) {
          RedisSnapshot base = new RedisSnapshot(in, target, unsupported);
          keys += base.readAsCreated(timeMs);
          timeMs = base.timeMs();
        }
        readCommands(in);
      }
    }
    // A later SADD or SETBIT would create a part of a skipped value, without the key's TTL.
    if (commands > 0
        && (unsupported.contains(RdbType.SET_WITH_TTLS_NAME)
            || unsupported.contains(RdbType.ROARING_BITMAP_NAME))) {
      throw new IOException(
          ("%s contains data that the cache cannot store, and that its commands may use: %s; stop"
                  + " the writers and run BGREWRITEAOF in Redis, so that this data can be skipped")
              .formatted(disk.describe(log), unsupported));
    }
    return keys + " keys and " + commands + " later commands";
  }

  /** Returns the base file and the incremental files, in the order of the manifest. */
  private List<String> listedFiles() throws IOException {
    List<String> manifests =
        disk.list(DIRECTORY).stream()
            .filter(name -> name.endsWith(".manifest") && !name.startsWith("temp-"))
            .toList();
    if (manifests.size() != 1) {
      throw new IOException(
          "%s must contain one .manifest file, but has %s; copy the whole directory of one server"
              .formatted(disk.describe(DIRECTORY), manifests.size()));
    }
    List<String> files = new ArrayList<>();
    try (RdbStream in = new RdbStream(disk, DIRECTORY + "/" + manifests.getFirst())) {
      do {
        long offset = in.offset();
        String line = line(in);
        if (line.startsWith("#")) {
          continue;
        }
        Matcher entry = MANIFEST_LINE.matcher(line);
        if (!entry.matches()) {
          throw in.failure(offset, "the line does not describe a file");
        }
        String name = DIRECTORY + "/" + entry.group(1);
        if (entry.group(2).equals("h")) {
          continue; // A rewrite has superseded this file.
        }
        if (!disk.exists(name)) {
          throw in.failure(offset, "the listed file " + entry.group(1) + " is missing");
        }
        files.add(entry.group(2).equals("b") ? 0 : files.size(), name);
      } while (in.hasMore());
    }
    return files;
  }

  private void readCommands(RdbStream in) throws IOException {
    database = 0;
    while (in.hasMore()) {
      long offset = in.offset();
      String header = line(in);
      if (header.startsWith("#")) {
        continue; // Redis can annotate the log with timestamps.
      }
      List<byte[]> words = new ArrayList<>();
      for (long count = number(in, '*', header); count > 0; count--) {
        words.add(in.bytes(number(in, '$', line(in))));
        if (!line(in).isEmpty()) {
          throw in.damaged("an argument does not have its stated length");
        }
      }
      if (words.isEmpty()) {
        throw in.damaged("a command is empty");
      }
      try {
        run(words);
      } catch (IllegalStateException | NumberFormatException e) {
        throw in.failure(
            offset,
            e.getMessage() + "; run BGREWRITEAOF in Redis to replace the commands with a snapshot");
      }
    }
    if (isInTransaction) {
      throw in.damaged("unexpected end of file in a transaction");
    }
  }

  private void run(List<byte[]> words) {
    if (text(words, 0).equals("RESTORE-ASKING")) { // Redis Cluster logs a migrated key this way.
      words.set(0, "RESTORE".getBytes(US_ASCII));
    }
    String name = text(words, 0);
    switch (name) {
      case "SELECT" -> database = Integer.parseUnsignedInt(text(words, 1)) & Integer.MAX_VALUE;
      case "MULTI", "EXEC" -> isInTransaction = name.equals("MULTI");
      // These commands maintain the deduplication state of XADD ... IDMP, which is not kept.
      case "XCFGSET", "XIDMPRECORD" -> {}
      case "BLESS" -> {} // The cache cannot protect single keys from eviction.
      default -> {
        if (name.equals("RESTORE") && words.size() > 3) {
          addMissingChecksum(words.get(3));
        }
        String kind = unsupportedKind(name, words);
        if (kind != null) {
          unsupported.add(kind, words.size() > 1 ? words.get(1) : null);
          return;
        }
        adaptTimes(name, words);
        if (name.equals("XADD") || name.equals("XTRIM")) {
          removeStreamOptions(words);
        } else if (name.equals("HPEXPIREAT")
            && text(words, 3).equals("FIELDS")
            && Long.parseLong(text(words, 4)) == words.size() - 6) {
          words.add(3, words.removeLast()); // Redis 8 allows the condition after the fields.
        }
        target.replay(timeMs, database, Arguments.of(words.toArray(byte[][]::new)));
        commands++;
      }
    }
  }

  /** Redis 8 accepts and logs a payload whose checksum is 0, which means that it has none. */
  private static void addMissingChecksum(byte[] payload) {
    int end = payload.length - Long.BYTES;
    if (end > 0 && LittleEndian.getLong(payload, end) == 0) {
      LittleEndian.putLong(payload, end, Crc64.update(0, payload, 0, end));
    }
  }

  private static @Nullable String unsupportedKind(String name, List<byte[]> words) {
    if (UNSUPPORTED_COMMANDS.matcher(name).matches()) {
      return "command " + name;
    }
    if (!name.equals("RESTORE") || words.size() < 4) {
      return null;
    }
    byte[] payload = words.get(3);
    return RdbInput.hasValidFooter(payload, 0, payload.length)
        ? Payloads.unsupported(payload)
        : null;
  }

  /** Rewrites the commands whose effect would depend on the replay's time, which is in the past. */
  private void adaptTimes(String name, List<byte[]> words) {
    int last = words.size() - 1;
    if (name.equals("XCLAIM") && text(words, 6).equals("TIME")) {
      words.set(6, "DELIVEREDAT".getBytes(US_ASCII));
    } else if (name.equals("RESTORE")
        && Long.parseLong(text(words, 2)) > 0
        && IntStream.rangeClosed(4, last).noneMatch(i -> text(words, i).equals("ABSTTL"))) {
      words.set(
          2, Long.toString(nowMs - timeMs + Long.parseLong(text(words, 2))).getBytes(US_ASCII));
    }
  }

  /**
   * Removes the deduplication options of Redis 8, and KEEPREF, which is the default behavior. Also
   * removes LIMIT: Redis logs an approximate trim as an exact one, and ignores its limit.
   */
  private static void removeStreamOptions(List<byte[]> words) {
    int at = 2;
    while (true) {
      switch (text(words, at)) {
        case "KEEPREF" -> words.remove(at);
        case "IDMPAUTO", "LIMIT" -> words.subList(at, Math.min(at + 2, words.size())).clear();
        case "IDMP" -> words.subList(at, Math.min(at + 3, words.size())).clear();
        case "NOMKSTREAM" -> at++;
        case "MAXLEN", "MINID" -> at += text(words, at + 1).matches("[=~]") ? 3 : 2;
        default -> {
          return;
        }
      }
    }
  }

  private static String text(List<byte[]> words, int index) {
    return index < words.size()
        ? new String(words.get(index), US_ASCII).toUpperCase(Locale.ROOT)
        : "";
  }

  private static long number(RdbStream in, char prefix, String line) throws IOException {
    boolean isValid = line.length() > 1 && line.length() < 12 && line.charAt(0) == prefix;
    for (int i = 1; isValid && i < line.length(); i++) {
      isValid = line.charAt(i) >= '0' && line.charAt(i) <= '9';
    }
    if (!isValid) {
      throw in.damaged("a command is malformed");
    }
    return Long.parseLong(line, 1, line.length(), 10);
  }

  private static String line(RdbStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.readByte(); next != '\n'; next = in.readByte()) {
      if (line.length() == MAX_LINE_BYTES) {
        throw in.damaged("a line is too long");
      }
      if (next != '\r') {
        line.append((char) next);
      }
    }
    return line.toString();
  }
}
