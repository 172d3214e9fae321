package dev.trimaran.operations.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.events.client.archive.BadBackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The table of contents of a {@link ClusterBackup}. The manifest is a text file in the format of
 * {@code sha256sum}, so {@code sha256sum -c manifest} can check a copy on any machine.
 *
 * <pre>
 *   # trimaran-backup 1
 *   # number 7
 *   # started 2026-03-01T02:00:00Z
 *   # store-cluster 3c1f09a2b7d45e68
 *   # store-revision 1042
 *   9f86d081...  store-7.db
 *   # checksum 60303ae2...        (the SHA-256 of all preceding lines)
 * </pre>
 *
 * @param number the number of backups that have been completed in this directory
 * @param started the time before which every acknowledged write is included
 * @param checksums the SHA-256 of each file in hexadecimal, by its path within the backup
 */
public record BackupManifest(
    long number, Instant started, Contents contents, SortedMap<String, String> checksums) {

  /** The version of the format. */
  static final int VERSION = 1;

  /** The maximum size of a manifest, which suffices for 600,000 parts of the event log. */
  private static final int MAX_BYTES = 64 << 20;

  private static final String FIRST_LINE = "# trimaran-backup ";
  private static final String LAST_LINE = "# checksum ";
  private static final Pattern FACT = Pattern.compile("# ([a-z-]+) (\\S+)");
  private static final Pattern FILE =
      Pattern.compile("([0-9a-f]{64}) {2}((?:event-log/)?[0-9a-z-]+\\.[a-z]+)");

  /**
   * The key-value store in a backup.
   *
   * @param keys the number of keys, or 0 in a backup by release 0.3.0
   * @param witness a word by which the next backup recognizes the store's history; may be empty
   */
  public record Store(long clusterId, long revision, long keys, String witness) {
    public Store(long clusterId, long revision) {
      this(clusterId, revision, 0, "");
    }
  }

  /**
   * The systems in a backup. A system that was not backed up is empty.
   *
   * @param cacheKeys the number of keys in the cache
   * @param eventPosition the position that follows the last event
   * @param cacheShape empty for a standalone cache, and in a backup by a release before 0.8.0
   */
  public record Contents(
      Optional<Long> cacheKeys,
      Optional<Store> store,
      Optional<Long> eventPosition,
      Optional<CacheShape> cacheShape) {
    public Contents(Optional<Long> cacheKeys, Optional<Store> store, Optional<Long> eventPosition) {
      this(cacheKeys, store, eventPosition, Optional.empty());
    }
  }

  public BackupManifest {
    checksums = Collections.unmodifiableSortedMap(new TreeMap<>(checksums));
  }

  byte[] encode() {
    StringBuilder text = new StringBuilder(FIRST_LINE + VERSION + "\n");
    addFact(text, "number", number);
    addFact(text, "started", started);
    contents.cacheKeys().ifPresent(keys -> addFact(text, "cache-keys", keys));
    contents
        .cacheShape()
        .ifPresent(shape -> {
          addFact(text, "cache-shards", shape.shards());
          addFact(text, "cache-replication-factor", shape.factor());
        });
    contents
        .store()
        .ifPresent(store -> {
          addFact(text, "store-cluster", Long.toHexString(store.clusterId()));
          addFact(text, "store-revision", store.revision());
          if (store.keys() > 0) {
            addFact(text, "store-keys", store.keys());
          }
          if (!store.witness().isEmpty()) {
            addFact(text, "store-witness", store.witness());
          }
        });
    contents.eventPosition().ifPresent(position -> addFact(text, "event-position", position));
    checksums.forEach((file, sum) -> text.append(sum).append("  ").append(file).append('\n'));
    return (text + lastLine(text.toString())).getBytes(ISO_8859_1);
  }

  private static void addFact(StringBuilder text, String name, Object value) {
    text.append("# ").append(name).append(' ').append(value).append('\n');
  }

  private static String lastLine(String preceding) {
    return LAST_LINE + Digests.sha256Hex(preceding.getBytes(ISO_8859_1)) + "\n";
  }

  static BackupManifest read(Path file) throws IOException {
    String text = Files.size(file) > MAX_BYTES ? "" : Files.readString(file, ISO_8859_1);
    if (!text.startsWith(FIRST_LINE)) {
      throw new BadBackupException(
          file, "it is not the manifest of a Trimaran backup", "choose another directory");
    }
    int end = text.lastIndexOf(LAST_LINE);
    if (end < 0 || !text.substring(end).equals(lastLine(text.substring(0, end)))) {
      throw ClusterBackup.damaged(file, "it is truncated or corrupt");
    }
    if (!text.startsWith(FIRST_LINE + VERSION + "\n")) {
      throw new BadBackupException(
          file, "a later release of Trimaran wrote this backup", "use the release that wrote it");
    }
    try {
      return parse(text.substring(0, end));
    } catch (IllegalArgumentException | DateTimeException e) {
      throw ClusterBackup.damaged(file, "it is malformed");
    }
  }

  private static BackupManifest parse(String text) {
    Map<String, String> facts = new HashMap<>();
    SortedMap<String, String> checksums = new TreeMap<>();
    for (String line : text.lines().toList()) {
      Matcher fact = FACT.matcher(line);
      Matcher file = FILE.matcher(line);
      if (fact.matches()) {
        facts.put(fact.group(1), fact.group(2));
      } else if (file.matches()) {
        checksums.put(file.group(2), file.group(1));
      } else {
        throw new IllegalArgumentException(line);
      }
    }
    Optional<Store> store =
        Optional.ofNullable(facts.get("store-cluster"))
            .map(id ->
                new Store(
                    Long.parseUnsignedLong(id, 16),
                    Long.parseLong(facts.getOrDefault("store-revision", "")),
                    Long.parseLong(facts.getOrDefault("store-keys", "0")),
                    facts.getOrDefault("store-witness", "")));
    Optional<CacheShape> shape =
        Optional.ofNullable(facts.get("cache-shards"))
            .map(shards ->
                new CacheShape(
                    Integer.parseInt(shards),
                    Integer.parseInt(facts.getOrDefault("cache-replication-factor", ""))));
    return new BackupManifest(
        Long.parseLong(facts.getOrDefault("number", "")),
        Instant.parse(facts.getOrDefault("started", "")),
        new Contents(
            Optional.ofNullable(facts.get("cache-keys")).map(Long::parseLong),
            store,
            Optional.ofNullable(facts.get("event-position")).map(Long::parseLong),
            shape),
        checksums);
  }
}
