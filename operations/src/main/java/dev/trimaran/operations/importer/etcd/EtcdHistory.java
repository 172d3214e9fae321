package dev.trimaran.operations.importer.etcd;

import dev.trimaran.operations.connection.kv.KeyWitness;
import dev.trimaran.operations.importer.job.ImportState;
import dev.trimaran.operations.importer.job.SourceHistory;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.Optional;

/** Recognizes an etcd by its cluster ID, its revision, and the newest key that has been copied. */
final class EtcdHistory implements SourceHistory {

  private static final String RESET = "the source has been recreated or restored: ";

  private final Store source;
  private KeyValue newest = KeyValue.getDefaultInstance();

  EtcdHistory(Store source) {
    this.source = source;
  }

  /** Offers a key of the source as the witness of the next mark. */
  void offer(KeyValue entry) {
    newest = entry.getModRevision() > newest.getModRevision() ? entry : newest;
  }

  /** A mark is a revision, a space, and an optional {@link KeyWitness}. */
  @Override
  public Observation observe(String mark) {
    if (!mark.matches("(\\d{1,18} .*)?")) {
      return new Changed("the source cannot be identified, because the state file is damaged");
    }
    int space = mark.indexOf(' ');
    long before = space < 0 ? 0 : Long.parseLong(mark.substring(0, space));
    Optional<KeyWitness> witness = KeyWitness.parse(mark.substring(space + 1));
    long revision = source.revision();
    if (source.hasSeveralClusters()) {
      return new Changed("the addresses of the source have led to another cluster");
    } else if (revision < before) {
      return new Changed(RESET + "its revision fell from " + before + " to " + revision);
    } else if (witness.isPresent() && witness.get().isContradictedBy(source::readUnlessCompacted)) {
      return new Changed(
          RESET
              + "the key "
              + ImportReport.quote(witness.get().key().toByteArray())
              + " has another history");
    }
    if (newest.getModRevision() > witness.map(KeyWitness::revision).orElse(0L)) {
      witness = Optional.of(KeyWitness.of(newest, newest.getModRevision()));
    }
    return new Continued(
        Math.max(revision, newest.getModRevision())
            + " "
            + witness.map(KeyWitness::text).orElse(""));
  }

  @Override
  public String markOfOldState(ImportState state) {
    return state.number("source-revision") + " ";
  }
}
