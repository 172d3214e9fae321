package dev.trimaran.operations.importer.etcd;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.operations.model.ProgressListener.Unit;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings the target up to date with the source and compares both, in the package's steps. */
final class Replication {

  /** The maximum number of consecutive passes after which the target is still out of sync. */
  static final int MAX_PASSES = 5;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration LEASE_LIST_INTERVAL = Duration.ofSeconds(2);

  private final ImportJob job;
  private final Store source;
  private final Store target;
  private final LeaseMirror leases;
  private final Guards guards;
  private final ImportReport report;
  private final TargetWriter writer;
  private int passes;

  Replication(
      ImportJob job,
      Store source,
      Store target,
      LeaseMirror leases,
      Guards guards,
      ImportReport report) {
    this.guards = guards;
    this.job = job;
    this.source = source;
    this.target = target;
    this.leases = leases;
    this.report = report;
    writer = new TargetWriter(target, leases, guards, report, job.skipsUnsupported());
  }

  void run() {
    while (true) {
      try {
        compare(follow(pass()));
        return;
      } catch (OutOfSyncException e) {
        if (++passes == MAX_PASSES) {
          throw TrimaranException.failed(
              "OUT_OF_SYNC",
              "the target is still behind after " + MAX_PASSES + " passes: " + e.getMessage(),
              "let the source keep a longer history, or stop its writers; then run the same command again");
        }
        report.discardComparison();
        job.progress().note(e.getMessage() + "; scanning all keys again");
      }
    }
  }

  /** Writes the differences, and returns the revision after which changes must be replayed. */
  private long pass() {
    long revision = source.revision();
    job.progress().status("copying leases");
    leases.synchronize();
    diff(
        "copying",
        0,
        new KeyDiff.Listener() {
          @Override
          public void differs(KeyValue wanted, @Nullable KeyValue found) {
            writer.put(wanted);
          }

          @Override
          public void onlyInTarget(ByteString key) {
            writer.delete(key);
          }
        });
    writer.flush();
    return revision;
  }

  private long diff(String step, long revision, KeyDiff.Listener listener) {
    long total = source.keyCount();
    return KeyDiff.run(
        new KeyScanner(source::page, revision),
        new KeyScanner(target::page, 0),
        listener,
        done -> job.progress().count(step, done, total, Unit.KEYS));
  }

  /** Replays changes until the cutover, and returns the source's revision that the target has. */
  private long follow(long revision) {
    try (var feed = new ChangeFeed(source, revision, job.source().config().timeout(), false)) {
      catchUp(feed, _ -> {});
      long listedNanos = System.nanoTime();
      while (!job.awaitCutover(POLL_INTERVAL)) {
        passes = 0;
        catchUp(feed, _ -> {});
        job.progress().status("following: the target has the source's revision " + feed.revision());
        if (System.nanoTime() - listedNanos >= LEASE_LIST_INTERVAL.toNanos()) {
          leases.synchronize();
          guards.compact();
          listedNanos = System.nanoTime();
        }
      }
      catchUp(feed, _ -> {});
      return feed.revision();
    }
  }

  /** Applies at least the changes that the source has made so far. */
  private void catchUp(ChangeFeed feed, Consumer<Event> observer) {
    long first = feed.revision();
    long latest = source.revision();
    guards.checkSource();
    while (feed.revision() < latest) {
      for (Event event : feed.next()) {
        observer.accept(event);
        if (event.getType() == Event.EventType.PUT) {
          writer.put(event.getKv());
        } else {
          writer.delete(event.getKv().getKey());
        }
      }
      writer.flush();
      if (feed.revision() < latest) {
        job.progress()
            .count("replaying changes", feed.revision() - first, latest - first, Unit.REVISIONS);
      }
    }
    leases.check();
  }

  /**
   * Compares the target with the source at the revision of the cutover. Leases keep expiring at the
   * source after its writers have stopped, so the deletion of a leased key is not a difference.
   */
  private void compare(long revision) {
    long keys =
        diff(
            "comparing",
            revision,
            new KeyDiff.Listener() {
              @Override
              public void differs(KeyValue wanted, @Nullable KeyValue found) {
                String name = name(wanted.getKey());
                if (found != null) {
                  boolean hasSameValue = found.getValue().equals(wanted.getValue());
                  report.difference(name, hasSameValue ? "the leases differ" : "the values differ");
                } else if (writer.isSkipped(wanted)) {
                  report.skipped(name, "larger than the target's --max-request-bytes");
                } else if (wanted.getLease() == 0 || source.grantedTtl(wanted.getLease()) > 0) {
                  report.difference(name, "missing from the target");
                }
              }

              @Override
              public void onlyInTarget(ByteString key) {
                report.difference(name(key), "only in the target");
              }
            });
    report.compared("keys", keys);
    try (var feed = new ChangeFeed(source, revision, job.source().config().timeout(), true)) {
      catchUp(
          feed,
          event -> {
            if (event.getType() == Event.EventType.PUT || event.getPrevKv().getLease() == 0) {
              report.difference(
                  name(event.getKv().getKey()), "changed in the source during the comparison");
            }
          });
      report.put("source_revision", feed.revision());
    }
    leases.synchronize();
    leases.compare(report);
    leases.renewAll();
  }

  private static String name(ByteString key) {
    return "key " + ImportReport.quote(key.toByteArray());
  }
}
