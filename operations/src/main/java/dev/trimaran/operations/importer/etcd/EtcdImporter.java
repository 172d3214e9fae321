package dev.trimaran.operations.importer.etcd;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.job.ImportState;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.ResponseHeader;

/** Imports the keys and leases of a server that implements etcd's v3 API. */
public final class EtcdImporter {

  private final ImportJob job;

  public EtcdImporter(ImportJob job) {
    this.job = job;
  }

  public ImportReport run() {
    ImportReport report = new ImportReport();
    report.count("keys_written", 0);
    report.count("keys_deleted", 0);
    try (Store source = Store.source(job);
        Store target = Store.target(job)) {
      Guards guards = begin(source, target);
      try (LeaseMirror leases = new LeaseMirror(source, target, guards)) {
        new Replication(job, source, target, leases, guards, report).run();
      }
      if (report.differences().count() == 0) {
        guards.release();
      }
      report.put("target_revision", target.revision());
    }
    report.note(
        "revisions and history are not copied; restart clients that watch or store revisions");
    Credentials credentials = job.source().config().credentials();
    if (credentials.hasLogin() || credentials.identity().isPresent()) {
      report.note(
          "users and roles are not copied; create them in the target and enable authentication there");
    }
    return report;
  }

  private Guards begin(Store source, Store target) {
    ResponseHeader before = source.once(source::header);
    ResponseHeader found = target.once(target::header);
    // A cluster's ID is derived from its configuration, so separate clusters may have the same ID.
    // Two connections to one cluster also observe a single sequence of revisions.
    if (found.getClusterId() == before.getClusterId()
        && before.getRevision() <= found.getRevision()
        && found.getRevision() <= source.revision()
        && version(source).equals(version(target))) {
      throw job.sameServer();
    }
    ImportState state =
        job.open(
            "cluster " + Long.toHexString(before.getClusterId()) + " at " + job.source(),
            "cluster " + Long.toHexString(found.getClusterId()));
    return new Guards(job, state, source, target);
  }

  private static String version(Store store) {
    return store.retrying(client -> KvClient.join(client.status())).getVersion();
  }
}
