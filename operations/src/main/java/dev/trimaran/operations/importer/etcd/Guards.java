package dev.trimaran.operations.importer.etcd;

import com.google.protobuf.ByteString;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.job.ImportState;
import dev.trimaran.operations.importer.job.OwnedData;
import dev.trimaran.operations.importer.job.SourceGuard;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Applies the {@link SourceGuard} and {@link OwnedData} to etcd. A key's hash covers its value and
 * lease, so a key that another client has modified no longer belongs to the import.
 *
 * <p>A cluster's ID is derived from its configuration, so a recreated target has its old ID. The
 * import therefore marks the target with a lease that has a random ID and no keys.
 */
final class Guards {

  private static final Duration MARKER_TTL = Duration.ofDays(365);
  private static final String MARKER = "marker-lease";

  private final Store target;
  private final EtcdHistory history;
  private final SourceGuard sourceGuard;
  private final OwnedData owned;
  private final long marker;

  /** Makes the checks that precede the first write, and marks the target. */
  Guards(ImportJob job, ImportState state, Store source, Store target) {
    this.target = target;
    history = new EtcdHistory(source);
    owned = new OwnedData(job, state);
    long stored = state.number(MARKER);
    marker = stored == 0 ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE) : stored;
    long targetKeys = target.keyCount();
    sourceGuard = SourceGuard.start(job, state, history, source.keyCount(), targetKeys);
    state.put(Map.of(MARKER, Long.toString(marker)));
    job.begin(state, targetKeys == 0 && target.leases().isEmpty(), () -> obstacle(state));
    owned.begin(state, items -> list(source.leases(), items));
    target.grant(marker, MARKER_TTL.toSeconds());
  }

  private Optional<String> obstacle(ImportState state) {
    if (target.grantedTtl(marker) == 0) {
      return Optional.of("the target has been recreated or restored");
    }
    Optional<String> foreign =
        OwnedData.existsFor(state)
            ? firstKey(entry -> !owned.contains(hash(entry)))
            : foreignKeyOfOldState(state);
    return foreign.map(key -> "another client has written the key " + key + " to the target");
  }

  /** Release 0.3.0 stored the revision of its last write, and checksums of the next keys. */
  private Optional<String> foreignKeyOfOldState(ImportState state) {
    long revision = state.number("target-revision");
    String pending = state.get("pending-keys").orElse("");
    return state
        .get("foreign-key")
        .filter(key -> !key.isEmpty())
        .or(() ->
            firstKey(entry ->
                entry.getModRevision() > revision && !pending.contains(checksum(entry.getKey()))));
  }

  private static String checksum(ByteString key) {
    CRC32C crc = new CRC32C();
    crc.update(key.asReadOnlyByteBuffer());
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  private Optional<String> firstKey(Predicate<KeyValue> condition) {
    return targetKeys().filter(condition).findFirst().map(Guards::name);
  }

  private Stream<KeyValue> targetKeys() {
    var keys = new KeyScanner(target::page, 0);
    return Stream.generate(() -> Optional.ofNullable(keys.next()))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow);
  }

  private void list(Set<Long> leases, LongConsumer items) {
    leases.forEach(lease -> items.accept(OwnedData.hash(lease)));
    targetKeys().forEach(entry -> items.accept(hash(entry)));
  }

  private static long hash(KeyValue entry) {
    return OwnedData.hash(
        entry.getLease(), entry.getKey().toByteArray(), entry.getValue().toByteArray());
  }

  private static String name(KeyValue entry) {
    return ImportReport.quote(entry.getKey().toByteArray());
  }

  void checkSource() {
    sourceGuard.check(history);
  }

  /** Records keys of the source that the import is about to write. */
  void claimKeys(List<KeyValue> entries) {
    entries.forEach(history::offer);
    owned.add(entries.stream().map(Guards::hash).toList());
  }

  /** Fails if another client has written one of the keys to the target. */
  void requireKeys(List<ByteString> keys) {
    target.read(keys, entry -> owned.require(hash(entry), () -> "key " + name(entry)));
  }

  /** Records leases that the import is about to grant. Fails if another client has one's ID. */
  void claimLeases(List<Long> leases) {
    Concurrently.forEach(
        leases,
        lease -> {
          if (target.grantedTtl(lease) > 0) {
            owned.require(OwnedData.hash(lease), () -> "lease " + Long.toHexString(lease));
          }
        });
    owned.add(leases.stream().map(lease -> OwnedData.hash(lease)).toList());
  }

  boolean mayRevoke(long lease) {
    return lease != marker && owned.contains(OwnedData.hash(lease));
  }

  void compact() {
    owned.compact(target::keyCount, items -> list(target.leases(), items));
  }

  /** Removes the marker from the target, once the import is complete. */
  void release() {
    target.revoke(marker);
  }
}
