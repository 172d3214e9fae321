package dev.trimaran.cli.migration.etcd;

import com.google.protobuf.ByteString;
import dev.trimaran.cli.migration.job.ImportReport;
import dev.trimaran.cli.migration.job.ImportState;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * Keeps a resumed import from destroying data that the import did not write.
 *
 * <p>A cluster's ID is derived from its configuration, so a recreated cluster has its old ID. The
 * import therefore marks the target with a lease that has a random ID and no keys. The state file
 * also stores the target's revision after the import's last write, and checksums of the keys that
 * are being written. Any other key with a later revision was written by another client.
 */
final class ResumeGuard {

  private static final Duration MARKER_TTL = Duration.ofDays(365);

  private static final String MARKER = "marker-lease";
  private static final String SOURCE_REVISION = "source-revision";
  private static final String TARGET_REVISION = "target-revision";
  private static final String PENDING_KEYS = "pending-keys";
  private static final String FOREIGN_KEY = "foreign-key";

  private final ImportState state;
  private final Store target;
  private final long marker;
  private final AtomicLong targetRevision;
  private long sourceRevision;

  /** Claims all data that the target has at the given revision for the import. */
  ResumeGuard(ImportState state, Store target, long sourceRevision, long targetRevision) {
    this.state = state;
    this.target = target;
    this.sourceRevision = sourceRevision;
    this.targetRevision = new AtomicLong(targetRevision);
    long stored = state.number(MARKER);
    marker = stored == 0 ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE) : stored;
    state.save(Map.of(MARKER, Long.toString(marker), FOREIGN_KEY, ""));
    save(List.of());
    target.grant(marker, MARKER_TTL.toSeconds());
  }

  /** Returns the reason why the import in the state file must not be resumed, if there is one. */
  static Optional<String> obstacle(ImportState state, Store target, long sourceRevision) {
    if (sourceRevision < state.number(SOURCE_REVISION)) {
      return Optional.of("the source has been recreated or restored");
    }
    if (target.grantedTtl(state.number(MARKER)) == 0) {
      return Optional.of("the target has been recreated or restored");
    }
    return state
        .get(FOREIGN_KEY)
        .filter(key -> !key.isEmpty())
        .or(() -> foreignKey(state, target))
        .map(key -> "another client has written the key " + key + " to the target");
  }

  private static Optional<String> foreignKey(ImportState state, Store target) {
    long revision = state.number(TARGET_REVISION);
    if (target.revision() == revision) {
      return Optional.empty();
    }
    Set<String> pending = Set.copyOf(List.of(state.get(PENDING_KEYS).orElse("").split(",", -1)));
    var keys = new KeyScanner(page -> target.page(page.toBuilder().setKeysOnly(true).build()), 0);
    for (KeyValue entry = keys.next(); entry != null; entry = keys.next()) {
      if (entry.getModRevision() > revision && !pending.contains(checksum(entry.getKey()))) {
        return Optional.of(ImportReport.quote(entry.getKey().toByteArray()));
      }
    }
    return Optional.empty();
  }

  private static String checksum(ByteString key) {
    CRC32C crc = new CRC32C();
    crc.update(key.asReadOnlyByteBuffer());
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  /** Returns the ID of the lease that marks the target. */
  long marker() {
    return marker;
  }

  /** Stops the import if the source has lost data, because the target would then lose it too. */
  void checkSource(long revision) {
    if (revision < sourceRevision) {
      throw new CliError(
          ExitCode.FAILED,
          "SOURCE_RESET",
          "the source has been recreated or restored: its revision fell from %s to %s"
              .formatted(sourceRevision, revision),
          "if the source has the data that you want, run the same command with --overwrite");
    }
    sourceRevision = revision;
  }

  /** Records the revision of a write to the target. This method is thread-safe. */
  void written(long revision) {
    targetRevision.accumulateAndGet(revision, Math::max);
  }

  /** Writes the state file, with the keys that the import is about to write. */
  void save(Collection<ByteString> pendingKeys) {
    state.save(
        Map.of(
            SOURCE_REVISION,
            Long.toString(sourceRevision),
            TARGET_REVISION,
            Long.toString(targetRevision.get()),
            PENDING_KEYS,
            pendingKeys.stream().map(ResumeGuard::checksum).collect(Collectors.joining(","))));
  }

  /** Records a key that another client has written while the import was running. */
  void foundForeignKey(ByteString key) {
    if (state.get(FOREIGN_KEY).orElseThrow().isEmpty()) {
      state.save(Map.of(FOREIGN_KEY, ImportReport.quote(key.toByteArray())));
    }
  }

  /** Removes the marker from the target, once the import is complete. */
  void release() {
    target.revoke(marker);
  }
}
